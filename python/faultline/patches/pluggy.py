"""Adds the plugins that a project's tests need before pytest loads its plugins through pluggy."""

from pluggy import PluginManager

from ..packages.installed import entry_points
from ..packages.rare import add_for_tests


def install() -> None:
    load = PluginManager.load_setuptools_entrypoints

    def load_setuptools_entrypoints(self: PluginManager, group: str, name: str | None = None) -> int:
        if group == 'pytest11':
            add_for_tests()
            # pytest asks this for each plugin that is given as a module, and pluggy's own search is slow.
            if name is not None and all(entry.name != name for entry in entry_points(group)):
                return 0
        return load(self, group, name)
    PluginManager.load_setuptools_entrypoints = load_setuptools_entrypoints
