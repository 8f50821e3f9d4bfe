"""Build pydantic models from dataclasses with declared keys. Loading a cached level does not import this module."""

from __future__ import annotations

from dataclasses import is_dataclass
from functools import cache, partial
from typing import Annotated, Any, cast, get_args, get_origin

import pydantic
from pydantic import (
    AfterValidator,
    AliasChoices,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    GetJsonSchemaHandler,
    WithJsonSchema,
    create_model,
)

from capgame.i18n import ENGLISH, using_language
from capgame.levels.schema.json_schema import JsonSchema, or_empty_schema
from capgame.levels.schema.keys import (
    CheckedBy,
    ConvertedFrom,
    SchemaExtras,
    Shorthand,
    declared_keys,
    find_annotation,
)
from capgame.levels.yaml.tree import YamlMapping
from capgame.values.wire import wire_name


class StrictModel(BaseModel):
    """The base of the generated models, which rejects undeclared keys."""

    model_config = ConfigDict(extra="forbid", frozen=True)


class _MayBeEmpty:
    """Tells editors about the empty value that `_empty_as` accepts for a list or a mapping."""

    def __get_pydantic_json_schema__(self, core_schema: Any, handler: GetJsonSchemaHandler) -> JsonSchema:
        shape = handler(core_schema)
        return or_empty_schema(shape) if "type" in shape else shape  # a `Shorthand` has given its own forms


@cache
def pydantic_model_for(made: type) -> type[StrictModel]:
    """Return the model that validates the file keys of the dataclass `made`."""
    model_fields: dict[str, Any] = {}
    for name, declared in declared_keys(made).items():
        key = declared.key
        default: dict[str, Any] = {} if key.example else {"default_factory": declared.default}
        examples = [key.example] if key.example else None
        with using_language(ENGLISH):  # the model is cached, and the JSON Schema must be in English
            description = declared.row().says
        names = AliasChoices(key.name, key.former) if key.former else key.name
        model_fields[name] = (
            _pydantic_type(declared.kind),
            pydantic.Field(
                alias=key.name, validation_alias=names, description=description, examples=examples, **default
            ),
        )
    schema_extra = partial(_complete_schema, made)
    return create_model(
        wire_name(made), __base__=StrictModel, __cls_kwargs__={"json_schema_extra": schema_extra}, **model_fields
    )


def _complete_schema(cls: type, schema: dict[str, Any]) -> None:
    _add_former_names(cls, schema)
    if not schema.get("required"):
        schema.update(or_empty_schema(schema))


def _add_former_names(cls: type, schema: dict[str, Any]) -> None:
    """Let editors accept the former name of a key, unless the current name is there too."""
    for key in (declared.key for declared in declared_keys(cls).values() if declared.key.former):
        schema["properties"][key.former] = {**schema["properties"][key.name], "deprecated": True}
        schema.setdefault("dependencies", {})[key.former] = {"not": {"required": [key.name]}}


def _pydantic_type(annotation: Any) -> Any:
    """Convert a field's type for pydantic. A dataclass with keys becomes its model plus a conversion back."""
    if get_origin(annotation) is Annotated:
        inner, *metadata = get_args(annotation)
        if converted := find_annotation(annotation, ConvertedFrom):
            inner = converted.kind
        return Annotated[(_pydantic_type(inner), *map(_pydantic_annotation, metadata))]
    if is_dataclass(annotation) and isinstance(annotation, type) and declared_keys(annotation):
        build = AfterValidator(partial(_build_dataclass, annotation))
        return Annotated[pydantic_model_for(annotation), build, BeforeValidator(partial(_empty_as, dict))]
    if get_origin(annotation) in (tuple, dict):
        container = get_origin(annotation)[tuple(map(_pydantic_type, get_args(annotation)))]
        return Annotated[container, BeforeValidator(partial(_empty_as, get_origin(annotation))), _MayBeEmpty()]
    return annotation


def _empty_as(container: type, node: object) -> object:
    """A key whose items are all commented out has an empty value."""
    return container() if node == "" else node


def _pydantic_annotation(annotation: Any) -> Any:
    """Convert an annotation from `keys.py` to its pydantic equivalent, and pass any other through."""
    match annotation:
        case ConvertedFrom(make=check) | CheckedBy(look=check):
            return AfterValidator(check)
        case Shorthand(make, shape):
            return BeforeValidator(make, json_schema_input_type=Annotated[Any, WithJsonSchema(shape)])
        case SchemaExtras(extras):
            return pydantic.Field(json_schema_extra=extras)
        case _:
            return annotation


def validate_mapping[T](made: type[T], tree: YamlMapping, names: object) -> T:
    """Build the dataclass `made` from a mapping, with `names` as the validation context. Raises ValidationError."""
    return cast("T", _build_dataclass(made, pydantic_model_for(cast("type", made)).model_validate(tree, context=names)))


def _build_dataclass(cls: type, model: StrictModel) -> Any:
    values = {name: getattr(model, name) for name in type(model).model_fields}
    return getattr(cls, "of_file", cls)(**values)
