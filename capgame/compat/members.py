"""Keeps the released members and keywords of a class or function working after they are renamed or moved.

An old member is a descriptor of its own, so the new name is as fast as any attribute. An old keyword needs a wrapper,
so a method that the simulator calls for each message changes its keywords only together with its name.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import wraps
from importlib import import_module
from typing import TYPE_CHECKING, Any, TypeVar, cast

from capgame.compat.renamed import RENAMED

if TYPE_CHECKING:
    from inspect import Signature

_Released = TypeVar("_Released", bound=Callable[..., Any])


def aliased(released: _Released) -> _Released:
    """Give a class or a function the old members and keywords that `RENAMED` lists for it."""
    entries = parse_entries(RENAMED[f"{released.__module__.split('.')[1]}.{released.__name__}"])
    if not isinstance(released, type):
        [(_, _, keywords)] = entries
        return cast("_Released", _accept_old_keywords(released, keywords))
    for old, new, keywords in entries:
        if old != new:
            setattr(released, old, _OldMember(released, old, new, keywords))
            continue
        # `dataclasses.replace` and `_replace` pass the current value under the new name, beside the caller's.
        old_wins = old == "__init__" and hasattr(released, "__dataclass_fields__")
        method = _accept_old_keywords(getattr(released, old), keywords, old_wins=old_wins)
        setattr(released, old, staticmethod(method) if old == "__new__" else method)
    _call_old_overrides(released, {old: new for old, new, _ in entries if old != new})
    return cast("_Released", released)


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
        self._owner, self._old, self._new, self._keywords = owner, old, new, keywords

    def __get__(self, instance: object, cls: type) -> Any:
        if instance is None:
            member: Any = getattr(cls, self._new, self)  # a class lacks the attributes that `__init__` sets
        else:
            # If a subclass overrides the old name, this is its `super()` call, which must not return to the override.
            subclasses = cls.__mro__[: cls.__mro__.index(self._owner)]
            overriders: list[Any] = [subclass for subclass in subclasses if self._old in vars(subclass)]
            member = getattr(super(overriders[-1], instance) if overriders else instance, self._new)
        return _accept_old_keywords(member, self._keywords) if self._keywords else member

    def __set__(self, instance: object, value: object) -> None:
        setattr(instance, self._new, value)

    def __delete__(self, instance: object) -> None:
        delattr(instance, self._new)


class _SignatureWithOldKeywords:
    """Stands between a wrapper and its function, so that `inspect` and `help` show the old keywords too."""

    def __init__(self, function: Callable[..., Any], keywords: Mapping[str, str]) -> None:
        self.__wrapped__, self._keywords = function, keywords

    @property
    def __signature__(self) -> Signature:
        from inspect import Parameter, signature  # imported late to keep start-up fast

        current = signature(self.__wrapped__)
        old = [Parameter(name, Parameter.KEYWORD_ONLY, default=...) for name in self._keywords]
        return current.replace(parameters=sorted([*current.parameters.values(), *old], key=lambda each: each.kind))


def _accept_old_keywords(
    function: Callable[..., Any], keywords: Mapping[str, str], *, old_wins: bool = False
) -> Callable[..., Any]:
    @wraps(function)
    def call(*args: Any, **given: Any) -> Any:
        for old, new in keywords.items():
            if old in given:
                if new in given and not old_wins:
                    raise TypeError(f"{function.__qualname__}() got both {new!r} and its old name {old!r}; pass one")
                given[new] = given.pop(old)
        return function(*args, **given)

    call.__wrapped__ = cast("Any", _SignatureWithOldKeywords(function, keywords))
    return call


def _call_old_overrides(owner: Any, names: Mapping[str, str]) -> None:
    """Make a subclass's override of an old name override the new one, which is what capgame calls."""
    own_hook = vars(owner).get("__init_subclass__")

    def init_subclass(cls: Any, /, **options: Any) -> None:
        for old, new in names.items():
            nearest = next(vars(base) for base in cls.__mro__ if old in vars(base) or new in vars(base))
            if new not in nearest and not isinstance(nearest[old], _OldMember):
                setattr(cls, new, nearest[old])
        hook = own_hook.__get__(None, cls) if own_hook else super(owner, cls).__init_subclass__
        hook(**options)

    owner.__init_subclass__ = classmethod(init_subclass)
