"""Keeps the released members and keywords of a class or function working after they are renamed or moved.

An old member is a descriptor of its own, so the new name is as fast as any attribute. An old keyword needs a wrapper,
so a method that the simulator calls for each message changes its keywords only together with its name.
"""

from __future__ import annotations

from annotationlib import Format
from collections.abc import Callable, Mapping
from functools import partial, wraps
from importlib import import_module
from inspect import Parameter, Signature, isfunction, signature
from typing import Any, cast

from capgame.compat.renamed import RENAMED

_old_members: list[_OldMember] = []  # those that a program could patch on their class


def aliased[Released: Callable[..., Any]](released: Released) -> Released:
    """Give a class or a function the old members and keywords that `RENAMED` lists for it."""
    entries = parse_entries(RENAMED[f"{released.__module__.split('.')[1]}.{released.__name__}"])
    if not isinstance(released, type):
        [(_, _, keywords)] = entries
        return cast("Released", _accept_old_keywords(released, keywords))
    for old, new, keywords in entries:
        if old != new:
            setattr(released, old, _OldMember(released, old, new, keywords))
            continue
        # `dataclasses.replace` and `_replace` pass the current value under the new name, beside the caller's.
        old_wins = old == "__init__" and hasattr(released, "__dataclass_fields__")
        method = _accept_old_keywords(getattr(released, old), keywords, old_wins=old_wins)
        setattr(released, old, staticmethod(method) if old == "__new__" else method)
        if old_wins:
            _on_subclass(released, partial(_keep_old_fields, keywords))
    renamed = {old: new for old, new, _ in entries if old != new}
    _old_members.extend(vars(released)[old] for old, new in renamed.items() if new in vars(released))
    _on_subclass(released, partial(_call_old_overrides, released, renamed))
    return cast("Released", released)


def follow_patches() -> None:
    """Make capgame call what a program has assigned to a class under an old name, as `mock.patch.object` does.

    Only a metaclass could see the assignment itself, and it would conflict with those of users' base classes.
    """
    for member in _old_members:
        members = vars(member.owner)
        if members.get(member.old, member) is not member and not isinstance(members[member.new], _PatchedMember):
            setattr(member.owner, member.new, _PatchedMember(member, members[member.new]))


def moved(module: str, name: str) -> Callable[..., Any]:
    """Return the function `name` of `capgame.MODULE`. Only members that capgame itself never calls may use this."""
    function: Callable[..., Any] = getattr(import_module(f"capgame.{module}"), name)
    return function


def parse_entries(row: str) -> list[tuple[str, str, dict[str, str]]]:
    """Return the old name, the new name and the renamed keywords of each entry in a row of `RENAMED`."""
    entries = []
    for entry in row.split():
        names, _, keywords = entry.removesuffix(")").partition("(")
        old, _, new = names.partition("=")
        entries.append((old, new or old, dict(pair.split("=") for pair in keywords.split(",") if pair)))
    return entries


class _OldMember:
    """Reads, sets and deletes a member under its new name."""

    def __init__(self, owner: type, old: str, new: str, keywords: Mapping[str, str]) -> None:
        self.owner, self.old, self.new, self._keywords = owner, old, new, keywords

    def __get__(self, instance: object, cls: type) -> Any:
        if instance is None:
            member: Any = getattr(cls, self.new, self)  # a class lacks the attributes that `__init__` sets
        else:
            # If a subclass overrides the old name, this is its `super()` call, which must not return to the override.
            subclasses = cls.__mro__[: cls.__mro__.index(self.owner)]
            overriders: list[Any] = [subclass for subclass in subclasses if self.old in vars(subclass)]
            member = getattr(super(overriders[-1], instance) if overriders else instance, self.new)
        return _accept_old_keywords(member, self._keywords) if self._keywords else member

    def __set__(self, instance: object, value: object) -> None:
        setattr(instance, self.new, value)

    def __delete__(self, instance: object) -> None:
        delattr(instance, self.new)


class _PatchedMember:
    """Stands under the new name for as long as the old one is patched."""

    def __init__(self, alias: _OldMember, original: Any) -> None:
        self._alias, self._original = alias, original

    def __get__(self, instance: object, cls: type) -> Any:
        alias = self._alias
        member = vars(alias.owner).get(alias.old, alias)
        if member is alias:
            member = self._original
            setattr(alias.owner, alias.new, member)
        return member.__get__(instance, cls) if hasattr(type(member), "__get__") else member


class _SignatureWithOldKeywords:
    """Stands between a wrapper and its function, so that `inspect` and `help` show the old keywords too."""

    def __init__(self, function: Callable[..., Any], keywords: Mapping[str, str]) -> None:
        self.__wrapped__, self._keywords = function, keywords

    @property
    def __signature__(self) -> Signature:
        current = _signature(self.__wrapped__)
        old = [Parameter(name, Parameter.KEYWORD_ONLY, default=...) for name in self._keywords]
        return current.replace(parameters=sorted([*current.parameters.values(), *old], key=lambda each: each.kind))


def _accept_old_keywords(
    function: Callable[..., Any], keywords: Mapping[str, str], *, old_wins: bool = False
) -> Callable[..., Any]:
    @wraps(function)
    def call(*args: Any, **given: Any) -> Any:
        if not given:
            return function(*args)
        for old, new in keywords.items():
            if old in given:
                if new in given and not old_wins:
                    raise TypeError(f"{function.__qualname__}() got both {new!r} and its old name {old!r}; pass one")
                given[new] = given.pop(old)
        return function(*args, **given)

    call.__wrapped__ = cast("Any", _SignatureWithOldKeywords(function, keywords))
    return call


def _on_subclass(owner: Any, adapt: Callable[[Any], None]) -> None:
    own_hook = vars(owner).get("__init_subclass__")

    def init_subclass(cls: Any, /, **options: Any) -> None:
        adapt(cls)
        hook = own_hook.__get__(None, cls) if own_hook else super(owner, cls).__init_subclass__
        hook(**options)

    owner.__init_subclass__ = classmethod(init_subclass)


def _keep_old_fields(keywords: Mapping[str, str], subclass: Any) -> None:
    """Accept the old keywords in the `__init__` that `@dataclass` generates, which happens after this call."""

    def create(cls: Any, /, *_: Any, **given: Any) -> Any:
        if keywords.keys() & given.keys() - _signature(cls.__init__).parameters.keys():
            cls.__init__ = _accept_old_keywords(cls.__init__, keywords, old_wins=True)
        return object.__new__(cls)

    if subclass.__new__ is object.__new__:
        subclass.__new__ = staticmethod(create)


def _call_old_overrides(owner: type, names: Mapping[str, str], cls: type) -> None:
    """Make a subclass's override of an old name override the new one, which is what capgame calls."""
    for old, new in names.items():
        nearest = next(base for base in cls.__mro__ if old in vars(base) or new in vars(base))
        if nearest is owner:
            continue
        name = new if new in vars(nearest) else old
        override, original = vars(nearest)[name], vars(owner).get(new)
        if isfunction(override) and isfunction(original) and not _accepts(override, *_positional(original)):
            message = (
                f"{nearest.__name__}.{name} replaces {owner.__name__}.{new} (formerly {old}), but takes other "
                f"arguments; if it is a method of your own, rename it"
            )
            setattr(cls, new, _explain_collision(override, message))
        elif name == old:
            setattr(cls, new, override)


def _explain_collision(override: Callable[..., Any], message: str) -> Callable[..., Any]:
    """Raise only in a call that would fail anyway, because a run may never need the method."""

    @wraps(override)
    def call(*args: Any, **given: Any) -> Any:
        if not _accepts(override, *args, **given):
            raise TypeError(message)
        return override(*args, **given)

    return call


def _signature(function: Callable[..., Any]) -> Signature:
    """Return a signature even if an annotation has a name that only type checkers import."""
    return signature(function, annotation_format=Format.FORWARDREF)


def _positional(function: Callable[..., Any]) -> list[Parameter]:
    parameters = _signature(function).parameters.values()
    return [each for each in parameters if each.kind <= each.POSITIONAL_OR_KEYWORD and each.default is each.empty]


def _accepts(function: Callable[..., Any], /, *args: Any, **given: Any) -> bool:
    try:
        _signature(function).bind(*args, **given)
    except TypeError:
        return False
    return True
