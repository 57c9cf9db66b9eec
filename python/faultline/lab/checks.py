"""The name of a check, its points and its seeds, taken from its function and markers."""

import os
import re

import pytest

MARKERS = (
    'points(n): what the check is worth (default: 1)',
    'hint(text): what to show a learner whose code fails it',
    'seeds(a, b, ...): the seeds on which it runs, instead of the lesson\'s',
    'races(schedules=16): also runs it with threads that interrupt each other, in this many ways',
    'promise(within=None, except_in=[]): not a check, but a property that must hold in every check',
    'hidden: learners do not see its title or its explanation',
)

SCHEDULES = 16


class Unseen(int):
    """The seed of a check's world, in the run whose data comes from a seed that only the grader knows."""


def seeds_of(definition):
    marker = definition.get_closest_marker('seeds')
    if marker is None:
        seeds = [int(seed) for seed in os.environ.get('FAULTLINE_SEEDS', '1').split(',')]
        return seeds[:1] if is_generated(definition) else seeds
    if not marker.args or any(type(seed) is not int for seed in marker.args):
        _wrong(definition, f'seeds{marker.args!r} must name whole numbers, such as seeds(1, 2, 3)')
    return list(dict.fromkeys(marker.args))


def seed_of(item):
    if hasattr(item, 'callspec'):
        return item.callspec.params['lab_seed']
    # pytest cannot give parameters to the tests of a unittest.TestCase.
    seed, *others = seeds_of(item)
    if others:
        raise pytest.UsageError(f'{_place_of(item)}: a test in a unittest.TestCase cannot run on several seeds. Write it as a function: def {item.name}(lab)')
    return seed


def id_of(item):
    """Returns pytest's node id without the seed."""
    others = _case_of(item)
    name = item.originalname or item.name.split('[')[0]
    return '::'.join([*item.nodeid.split('[')[0].split('::')[:-1], name]) + (f'[{"-".join(others)}]' if others else '')


def name_of(item: pytest.Item) -> str:
    """Returns the id without its file."""
    return id_of(item).partition('::')[2]


def _case_of(item):
    """Returns a parametrized check's values from the brackets in its name; none if it is the only one."""
    return [part for part in item.callspec._idlist if not part.startswith('seed=')] if hasattr(item, 'callspec') else []


def _unescape(value: str) -> str:
    """Restores the letters outside ASCII, which pytest escapes in an id."""
    def restore(match: re.Match[str]) -> str:
        letter = match[0].encode().decode('unicode_escape')
        return letter if letter.isprintable() and not letter.isascii() else match[0]

    return re.sub(r'\\(\\|x[0-9a-f]{2}|u[0-9a-f]{4}|U000[0-9a-f]{5})', restore, value)


def title_of(item):
    text = (item.function.__doc__ or '').strip()
    case = f" [{_unescape('-'.join(_case_of(item)))}]" if _case_of(item) else ''
    if text:
        return text.splitlines()[0].strip() + case
    words = re.sub(r'^test_?', '', item.function.__name__).replace('_', ' ').strip()
    return words[:1].upper() + words[1:] + case


def points_of(item):
    marker = item.get_closest_marker('points')
    if marker is None:
        return 1
    if len(marker.args) != 1 or type(marker.args[0]) not in (int, float) or marker.args[0] < 0:
        _wrong(item, f'points{marker.args!r} must name one number, such as points(2)')
    return marker.args[0]


def hint_of(item):
    marker = item.get_closest_marker('hint')
    if marker is None:
        return ''
    if len(marker.args) != 1 or not isinstance(marker.args[0], str):
        _wrong(item, 'hint(...) takes one text, such as hint("Give the call a timeout.")')
    return marker.args[0]


def schedules_of(item: pytest.Item) -> int:
    """Returns the number of thread schedules that a check tries; 0 if it is not marked `races`."""
    marker = item.get_closest_marker('races')
    if marker is None:
        # pytest ignores an unknown marker, and the check would pass a racy service.
        for other in item.iter_markers():
            if other.name.lower() in ('race', 'races', 'racy', 'racing') and not any(
                    line.startswith(f'{other.name}:') for line in item.config.getini('markers')):
                _wrong(item, f'{other.name} is not a marker. Did you mean races?')
        return 0
    given = [*marker.args, *marker.kwargs.values()] or [SCHEDULES]
    if len(given) != 1 or set(marker.kwargs) - {'schedules'} or type(given[0]) is not int or not 1 <= given[0] <= 1000:
        _wrong(item, 'races takes at most a number of schedules from 1 to 1,000, such as races(schedules=50)')
    if 'lab' not in item.fixturenames:
        _wrong(item, 'races needs a check that uses the `lab` fixture')
    return given[0]


def is_generated(item: pytest.Item) -> bool:
    """Whether a check uses the `traffic` fixture."""
    return '_generated' in getattr(item, 'fixturenames', ())


def is_hidden(item):
    return item.get_closest_marker('hidden') is not None


def describe(item):
    """Describes one check on one seed as plain data."""
    return {
        'id': id_of(item), 'title': title_of(item), 'seed': seed_of(item), 'points': points_of(item), 'hidden': is_hidden(item),
        'hint': hint_of(item), 'unseen': isinstance(seed_of(item), Unseen), **({'isGenerated': True} if is_generated(item) else {}),
    }


def _wrong(item, message):
    raise pytest.UsageError(f'{_place_of(item)}: @pytest.mark.{message}')


def _place_of(item):
    function = getattr(item, 'function', None) or item.obj
    path = '/'.join(item.path.relative_to(item.config.rootpath).parts)
    return f'{path}:{function.__code__.co_firstlineno}'
