"""capgame: a terminal game about the CAP theorem.

The names in `__all__` are the Python API (docs/api.md). They are imported on first use.

docs/architecture.md has the map of the code, and the files to read first.
"""

from capgame.runtime.lazy_exports import lazy_exports

__version__ = "0.11.0"

TYPE_CHECKING = False  # importing `typing` would double the time that this module takes
if TYPE_CHECKING:
    from capgame.api.account import AccountItem, Cause
    from capgame.api.fixture_types import RunFixture, StartFixture
    from capgame.api.game import ConditionNotMet, Game, GameOver, InjectedFault, MoveRefused
    from capgame.api.histories import HistoryCheck, check_history, read_history
    from capgame.api.levels import load_level
    from capgame.api.observation import Observation, Page
    from capgame.api.policy import Desk
    from capgame.api.request_result import RequestResult
    from capgame.api.result import Result
    from capgame.api.runs import LevelWarning, run, start, verify
    from capgame.api.strategies import load_strategies, register
    from capgame.errors import BadInput, CapgameError, NotVerified, SimulationError, Undecided
else:
    __getattr__, __dir__ = lazy_exports(
        __name__,
        {
            "capgame.api.account": "AccountItem Cause",
            "capgame.api.fixture_types": "RunFixture StartFixture",
            "capgame.api.game": "ConditionNotMet Game GameOver InjectedFault MoveRefused",
            "capgame.api.histories": "HistoryCheck check_history read_history",
            "capgame.api.levels": "load_level",
            "capgame.api.observation": "Observation Page",
            "capgame.api.policy": "Desk",
            "capgame.api.request_result": "RequestResult",
            "capgame.api.result": "Result",
            "capgame.api.runs": "LevelWarning run start verify",
            "capgame.api.strategies": "load_strategies register",
            "capgame.errors": "BadInput CapgameError NotVerified SimulationError Undecided",
        },
    )

__all__ = [
    "AccountItem",
    "BadInput",
    "CapgameError",
    "Cause",
    "ConditionNotMet",
    "Desk",
    "Game",
    "GameOver",
    "HistoryCheck",
    "InjectedFault",
    "LevelWarning",
    "MoveRefused",
    "NotVerified",
    "Observation",
    "Page",
    "RequestResult",
    "Result",
    "RunFixture",
    "SimulationError",
    "StartFixture",
    "Undecided",
    "check_history",
    "load_level",
    "load_strategies",
    "read_history",
    "register",
    "run",
    "start",
    "verify",
]
