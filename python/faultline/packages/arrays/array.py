"""NumPy's arrays for the sandbox, which has no build of NumPy: in plain Python, for the small arrays that services pass to models."""

from __future__ import annotations

import math
import operator
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from typing import Any

from .printing import array_repr, array_str
from .types import bool_, common, dtype, generic

FLOAT64, INT64, BOOL = dtype("float64"), dtype("int64"), dtype("bool")


class ndarray:
    """An array, or a view of one: elements in a list, and for each dimension its size and how far apart its elements are."""

    __slots__ = ("_cells", "_start", "_shape", "_strides", "dtype", "__weakref__")
    __module__ = "numpy"

    def __init__(
        self, cells: Any, shape: Sequence[int], dtype: dtype, start: int = 0, strides: Sequence[int] | None = None
    ) -> None:
        self._cells = cells
        self._shape = tuple(shape)
        self._start = start
        self._strides = _strides(self._shape) if strides is None else tuple(strides)
        self.dtype = dtype

    # -- what it is ------------------------------------------------------------------------------------------------------
    @property
    def shape(self) -> tuple[int, ...]:
        return self._shape

    @property
    def ndim(self) -> int:
        return len(self._shape)

    @property
    def size(self) -> int:
        return math.prod(self._shape)

    @property
    def itemsize(self) -> int:
        return self.dtype.itemsize

    @property
    def nbytes(self) -> int:
        return self.size * self.dtype.itemsize

    @property
    def T(self) -> ndarray:
        return self.transpose()

    @property
    def flat(self) -> Iterator[Any]:
        return iter(self.ravel())

    def places(self) -> list[int]:
        """The places of all elements in the list, row by row."""
        places = [self._start]
        for size, stride in zip(self._shape, self._strides, strict=True):
            steps = range(0, size * stride, stride) if stride else [0] * size
            places = [place + step for place in places for step in steps]
        return places

    def values(self) -> list[Any]:
        """All elements as Python values, row by row."""
        if self._strides == _strides(self._shape):
            return self._cells[self._start : self._start + self.size]
        return [self._cells[place] for place in self.places()]

    def tolist(self) -> Any:
        return nested(self.values(), self._shape)

    def item(self, *index: Any) -> Any:
        if index:
            found = self.ravel()[index[0]] if len(index) == 1 and isinstance(index[0], int) else self[index]
            return found.item()
        if self.size != 1:
            raise ValueError("can only convert an array of size 1 to a Python scalar")
        return self.values()[0]

    def tobytes(self) -> bytes:
        return self.dtype.pack(self.values())

    def astype(self, dtype: Any, copy: bool = True) -> ndarray:
        kind = _dtype(dtype)
        return (
            self
            if kind is self.dtype and not copy
            else ndarray(kind.rounded(self.values(), wraps=True), self._shape, kind)
        )

    def copy(self) -> ndarray:
        return ndarray(list(self.values()), self._shape, self.dtype)

    def __len__(self) -> int:
        if not self._shape:
            raise TypeError("len() of unsized object")
        return self._shape[0]

    def __iter__(self) -> Iterator[Any]:
        if not self._shape:
            raise TypeError("iteration over a 0-d array")
        return (self[i] for i in range(self._shape[0]))

    def __bool__(self) -> bool:
        if self.size > 1:
            raise ValueError(
                "The truth value of an array with more than one element is ambiguous. Use a.any() or a.all()"
            )
        return self.size == 1 and bool(self.item())

    def _single(self) -> Any:
        if self._shape:
            raise TypeError("only 0-dimensional arrays can be converted to Python scalars")
        return self.item()

    def __float__(self) -> float:
        return float(self._single())

    def __int__(self) -> int:
        return int(self._single())

    def __index__(self) -> int:
        return operator.index(self._single())

    def __contains__(self, value: Any) -> bool:
        return value in self.values()

    def __format__(self, spec: str) -> str:
        return (
            format(self.item(), spec)
            if not self._shape
            else str(self)
            if not spec
            else format(self, "") and _unformattable()
        )

    def __repr__(self) -> str:
        return array_repr(self.values(), self._shape, self.dtype)

    def __str__(self) -> str:
        return array_str(self.values(), self._shape, self.dtype)

    def __reduce__(self) -> tuple[Any, ...]:
        return ndarray, (self.values(), self._shape, self.dtype)

    # -- other shapes ----------------------------------------------------------------------------------------------------
    def reshape(self, *shape: Any) -> ndarray:
        wanted = _sizes(shape)
        if -1 in wanted:
            rest = -math.prod(wanted)
            wanted = tuple(self.size // rest if size == -1 and rest else size for size in wanted)
        if math.prod(wanted) != self.size:
            raise ValueError(
                f"cannot reshape array of size {self.size} into shape {str(_sizes(shape)).replace(' ', '')}"
            )
        if self._strides == _strides(self._shape):
            return ndarray(self._cells, wanted, self.dtype, self._start)
        return ndarray(self.values(), wanted, self.dtype)

    def ravel(self) -> ndarray:
        return self.reshape(-1) if self.size else self.reshape(0)

    def flatten(self) -> ndarray:
        return self.copy().ravel()

    def transpose(self, *axes: Any) -> ndarray:
        order = (
            [axis % self.ndim for axis in _sizes(axes)] if axes and axes != (None,) else range(self.ndim - 1, -1, -1)
        )
        return ndarray(
            self._cells, [self._shape[i] for i in order], self.dtype, self._start, [self._strides[i] for i in order]
        )

    def squeeze(self, axis: int | None = None) -> ndarray:
        dropped = {i for i, size in enumerate(self._shape) if size == 1} if axis is None else {axis % self.ndim}
        if axis is not None and self._shape[axis] != 1:
            raise ValueError("cannot select an axis to squeeze out which has size not equal to one")
        kept = [i for i in range(self.ndim) if i not in dropped]
        return ndarray(
            self._cells, [self._shape[i] for i in kept], self.dtype, self._start, [self._strides[i] for i in kept]
        )

    def spread(self, shape: Sequence[int]) -> ndarray:
        """A view in which dimensions of size 1 are repeated (broadcasting)."""
        missing = len(shape) - self.ndim
        strides = [0] * missing + [
            0 if own == 1 and size != 1 else stride
            for own, stride, size in zip(self._shape, self._strides, shape[missing:], strict=True)
        ]
        return ndarray(self._cells, shape, self.dtype, self._start, strides)

    # -- elements --------------------------------------------------------------------------------------------------------
    def __getitem__(self, index: Any) -> Any:
        if type(index) is int and self.ndim > 1:
            # A row, as most services take one of a model's output.
            return ndarray(
                self._cells,
                self._shape[1:],
                self.dtype,
                self._start + _within(index, self._shape[0], 0) * self._strides[0],
                self._strides[1:],
            )
        found = self._at(index)
        return scalar(found.values()[0], self.dtype) if not found._shape and not _has_ellipsis(index) else found

    def __setitem__(self, index: Any, value: Any) -> None:
        # The same view of the numbers of the places, so that any index finds them.
        numbered = ndarray(range(len(self._cells)), self._shape, INT64, self._start, self._strides)._at(index)
        given = (
            [value]
            if not numbered._shape and type(value) in (int, float)
            else as_array(value).spread_to(numbered._shape)
        )
        for place, one in zip(numbered.values(), self.dtype.rounded(given), strict=True):
            self._cells[place] = one

    def spread_to(self, shape: Sequence[int]) -> list[Any]:
        if self._shape == tuple(shape):
            return self.values()
        if broadcast(self._shape, shape) != tuple(shape):
            raise ValueError(
                f"could not broadcast input array from shape {_brief(self._shape)} into shape {_brief(shape)}"
            )
        return self.spread(shape).values()

    def _at(self, index: Any) -> ndarray:
        parts = list(index) if isinstance(index, tuple) else [index]
        parts = [as_array(part) if isinstance(part, (list, ndarray)) else part for part in parts]
        parts = self._without_masks(parts)
        used = sum(1 for part in parts if part is not None and part is not Ellipsis)
        if used > self.ndim:
            raise IndexError(f"too many indices for array: array is {self.ndim}-dimensional, but {used} were indexed")
        gap = next((i for i, part in enumerate(parts) if part is Ellipsis), len(parts))
        parts[gap : gap + 1] = [slice(None)] * (self.ndim - used)
        start, shape, strides, lists, axis = self._start, [], [], [], 0
        for part in parts:
            if part is None:
                shape.append(1)
                strides.append(0)
                continue
            size, stride = self._shape[axis], self._strides[axis]
            if isinstance(part, slice):
                first, _, step = part.indices(size)
                start += first * stride
                shape.append(len(range(*part.indices(size))))
                strides.append(stride * step)
            elif isinstance(part, ndarray) and part._shape:
                lists.append((len(shape), part))
                shape.append(size)
                strides.append(stride)
            else:
                start += _within(part, size, axis) * stride
            axis += 1
        view = ndarray(self._cells, shape, self.dtype, start, strides)
        return view._pick(lists) if lists else view

    def _without_masks(self, parts: list[Any]) -> list[Any]:
        """Replaces each mask by the places at which it is true."""
        found: list[Any] = []
        # What follows an ellipsis is counted from the end.
        axis, is_known = 0, True
        for part in parts:
            is_mask = isinstance(part, ndarray) and part.dtype is BOOL
            sizes = part._shape if is_mask else ()
            for i, size in enumerate(sizes if is_known else (), axis):
                if i < self.ndim and size != self._shape[i]:
                    raise IndexError(
                        f"boolean index did not match indexed array along axis {i}; size of axis is {self._shape[i]} but size of corresponding boolean axis is {size}"
                    )
            found += _chosen(part) if is_mask else [part]
            axis += len(sizes) if is_mask else part is not None
            is_known = is_known and part is not Ellipsis
        return found

    def _pick(self, lists: list[tuple[int, ndarray]]) -> ndarray:
        """Picks elements by lists of numbers, one for each of some dimensions."""
        axes = [axis for axis, _ in lists]
        shape = broadcast(*(numbers._shape for _, numbers in lists))
        columns = [numbers.spread(shape).values() for _, numbers in lists]
        rest = [axis for axis in range(self.ndim) if axis not in axes]
        inner = ndarray(
            self._cells, [self._shape[axis] for axis in rest], self.dtype, 0, [self._strides[axis] for axis in rest]
        )
        steps = inner.places()
        cells = []
        for row in zip(*columns, strict=True):
            place = self._start + sum(
                _within(number, self._shape[axis], axis) * self._strides[axis]
                for number, axis in zip(row, axes, strict=True)
            )
            cells += [self._cells[place + step] for step in steps]
        found = ndarray(cells, (*shape, *inner._shape), self.dtype)
        if axes != list(range(axes[0], axes[0] + len(axes))):
            return found
        # The picked dimensions take the place of the first one.
        before = list(range(len(shape), len(shape) + axes[0]))
        return (
            found.transpose(*before, *range(len(shape)), *range(len(shape) + axes[0], found.ndim)) if before else found
        )

    # -- arithmetic ------------------------------------------------------------------------------------------------------
    def groups(self, axis: int | Sequence[int] | None) -> tuple[list[list[Any]], list[int], list[int]]:
        """The elements that differ only along `axis` (None: all), with the shapes of the result without and with that axis."""
        axes = (
            list(range(self.ndim))
            if axis is None
            else [_axis(one, self.ndim) for one in ([axis] if isinstance(axis, int) else axis)]
        )
        kept = [i for i in range(self.ndim) if i not in axes]
        moved = self.transpose(*kept, *axes).values() if self.ndim else self.values()
        width = math.prod(self._shape[i] for i in axes)
        shape = [self._shape[i] for i in kept]
        return (
            [moved[i * width : (i + 1) * width] for i in range(math.prod(shape))],
            shape,
            [1 if i in axes else size for i, size in enumerate(self._shape)],
        )

    def reduce(
        self, function: Callable[[list[Any]], Any], axis: Any, kind: dtype, keepdims: bool = False, empty: str = ""
    ) -> Any:
        groups, shape, with_axis = self.groups(axis)
        if empty and groups and not groups[0]:
            raise ValueError(empty)
        return result([function(group) for group in groups], with_axis if keepdims else shape, kind)

    def __matmul__(self, other: Any) -> Any:
        a, b = self, as_array(other)
        if not a.ndim or not b.ndim:
            raise ValueError("matmul: Input operand 0 does not have enough dimensions")
        left, right = (a.reshape(1, -1) if a.ndim == 1 else a), (b.reshape(-1, 1) if b.ndim == 1 else b)
        if left._shape[-1] != right._shape[-2]:
            sizes = f"(size {right._shape[-2]} is different from {left._shape[-1]})"
            raise ValueError(
                f"matmul: Input operand 1 has a mismatch in its core dimension 0, with gufunc signature (n?,k),(k,m?)->(n?,m?) {sizes}"
            )
        stack = broadcast(left._shape[:-2], right._shape[:-2])
        rows, width, columns = left._shape[-2], left._shape[-1], right._shape[-1]
        first, second = left.spread((*stack, rows, width)).values(), right.spread((*stack, width, columns)).values()
        cells = []
        for i in range(math.prod(stack)):
            block = second[i * width * columns : (i + 1) * width * columns]
            for row in range(i * rows, (i + 1) * rows):
                weights = first[row * width : (row + 1) * width]
                cells += [math.sumprod(weights, block[column::columns]) for column in range(columns)]
        shape = [*stack, *([rows] if a.ndim > 1 else []), *([columns] if b.ndim > 1 else [])]
        return result(cells, shape, common(a.dtype, b.dtype))

    def __rmatmul__(self, other: Any) -> Any:
        return as_array(other) @ self


def _unformattable() -> str:
    raise TypeError("unsupported format string passed to numpy.ndarray.__format__")


@lru_cache(64)
def _strides(shape: tuple[int, ...]) -> tuple[int, ...]:
    return tuple(math.prod(shape[i + 1 :]) for i in range(len(shape)))


def _sizes(given: tuple[Any, ...]) -> tuple[int, ...]:
    return (
        tuple(given[0])
        if len(given) == 1 and isinstance(given[0], (tuple, list))
        else tuple(operator.index(size) for size in given)
    )


def _brief(shape: Sequence[int]) -> str:
    return str(tuple(shape)).replace(" ", "")


def _has_ellipsis(index: Any) -> bool:
    return index is Ellipsis or isinstance(index, tuple) and any(part is Ellipsis for part in index)


def _axis(axis: int, ndim: int) -> int:
    if not -ndim <= axis < ndim:
        raise ValueError(f"axis {axis} is out of bounds for array of dimension {ndim}")
    return axis % ndim


def _within(index: Any, size: int, axis: int) -> int:
    try:
        number = operator.index(index)
    except TypeError:
        raise IndexError(
            "only integers, slices (`:`), ellipsis (`...`), numpy.newaxis (`None`) and integer or boolean arrays are valid indices"
        ) from None
    if not -size <= number < size:
        raise IndexError(f"index {number} is out of bounds for axis {axis} with size {size}")
    return number % size


def _chosen(mask: ndarray) -> list[ndarray]:
    """The places at which a mask is true, a list for each of its dimensions."""
    places = [i for i, chosen in enumerate(mask.values()) if chosen]
    return [
        ndarray([i // stride % size for i in places], (len(places),), INT64)
        for size, stride in zip(mask.shape, _strides(mask.shape), strict=True)
    ]


def _dtype(given: Any) -> dtype:
    return dtype(given)


def nested(values: list[Any], shape: Sequence[int]) -> Any:
    if not shape:
        return values[0]
    for size in reversed(shape[1:]):
        values = (
            [values[i : i + size] for i in range(0, len(values), size)]
            if size
            else [[] for _ in range(math.prod(shape[:-1]))]
        )
    return list(values)


def scalar(value: Any, kind: dtype) -> Any:
    return value if kind.kind == "O" else bool_(value) if kind is BOOL else kind.type(value)


def result(values: list[Any], shape: Sequence[int], kind: dtype) -> Any:
    """An array, or a single number if there are no dimensions."""
    rounded = kind.rounded(values, wraps=True)
    return ndarray(rounded, shape, kind) if shape else scalar(rounded[0], kind)


def broadcast(*shapes: Sequence[int]) -> tuple[int, ...]:
    """The shape to which these shapes can be repeated."""
    ndim = max((len(shape) for shape in shapes), default=0)
    sizes = []
    for column in zip(*([1] * (ndim - len(shape)) + list(shape) for shape in shapes), strict=True):
        several = {size for size in column if size != 1}
        if len(several) > 1:
            raise ValueError(f"operands could not be broadcast together with shapes {' '.join(map(_brief, shapes))} ")
        sizes.append(several.pop() if several else 1)
    return tuple(sizes)


def _shape_of(value: Any) -> tuple[int, ...]:
    if isinstance(value, ndarray):
        return value.shape
    if not isinstance(value, (list, tuple, range)):
        return ()
    shapes = {_shape_of(one) for one in value}
    if len(shapes) > 1:
        raise ValueError("setting an array element with a sequence. The requested array has an inhomogeneous shape.")
    return (len(value), *(shapes.pop() if shapes else ()))


def _flat(value: Any) -> Iterator[Any]:
    if isinstance(value, ndarray):
        yield from value.values()
    elif isinstance(value, (list, tuple, range)):
        for one in value:
            yield from _flat(one)
    else:
        yield value


def _kind_of(value: Any) -> dtype:
    if isinstance(value, (ndarray, generic)):
        return value.dtype
    return dtype(
        {bool: "bool", int: "int64", float: "float64", str: "str"}.get(
            next((kind for kind in (bool, int, float, str) if isinstance(value, kind)), object), "object"
        )
    )


def _kinds(value: Any) -> Iterator[dtype]:
    if isinstance(value, (list, tuple, range)):
        for one in value:
            yield from _kinds(one)
    else:
        yield _kind_of(value)


def as_array(value: Any, kind: Any = None) -> ndarray:
    """An array of any value. An array of the right type is returned as it is."""
    wanted = None if kind is None else dtype(kind)
    if isinstance(value, ndarray):
        return value if wanted in (None, value.dtype) else value.astype(wanted)
    if hasattr(value, "__array__"):
        return as_array(value.__array__(), wanted)
    if isinstance(value, (bytes, bytearray, memoryview)) or hasattr(value, "typecode"):
        view = memoryview(value)
        if view.format != "B" or wanted is None:
            found = ndarray(list(_flat(view.tolist())), view.shape or (), dtype(view.format))
            return found if wanted is None else found.astype(wanted)
    if isinstance(value, (set, dict)) or hasattr(value, "__next__"):
        return ndarray([value], (), dtype("object"))
    shape = _shape_of(value)
    cells = [one.item() if hasattr(one, "item") else one for one in _flat(value)]
    if wanted is None:
        wanted = common(*(set(_kinds(value)) or {FLOAT64}))
    try:
        return ndarray(wanted.rounded(cells), shape, wanted)
    except TypeError as error:
        bad = next((cell for cell in cells if not isinstance(cell, (int, float))), None)
        raise TypeError(f"float() argument must be a string or a real number, not {type(bad).__name__!r}") from error
