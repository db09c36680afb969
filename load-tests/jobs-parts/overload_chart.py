"""Plots completed against offered load, both as multiples of the capacity."""

from overload import FACTORS, Result

COLOURS = ['#1f6feb', '#c2570c', '#1a7f37']
SHARE_MAX = 1.25


def x(factor: float) -> float:
    return 70 + 150 * factor


def y(share: float) -> float:
    return 280 - 200 * min(share, SHARE_MAX)


def svg(results: list[Result]) -> str:
    parts = ['<rect width="640" height="330" fill="#fff"/>',
             '<text x="20" y="20">completed in time, of the capacity</text>',
             f'<text x="{x(1.5)}" y="320" text-anchor="middle">offered, times the capacity</text>']
    for share in (0, 0.25, 0.5, 0.75, 1):
        parts += [f'<path d="M{x(0)} {y(share)}H{x(FACTORS[-1])}" stroke="#dde3ea"/>',
                  f'<text x="{x(0) - 8}" y="{y(share) + 4}" text-anchor="end">{100 * share:.0f} %</text>']
    parts += [f'<text x="{x(factor)}" y="298" text-anchor="middle">{factor:g}</text>' for factor in [0, *FACTORS]]
    for line, (result, colour) in enumerate(zip(results, COLOURS, strict=False)):
        points = ' '.join(f'{x(factor)},{y(completed / result.capacity):.1f}'
                          for factor, completed in zip([0, *FACTORS], [0, *result.completed], strict=True))
        parts += [f'<polyline points="{points}" fill="none" stroke="{colour}" stroke-width="2.5"/>',
                  f'<text x="545" y="{90 + 20 * line}" fill="{colour}">{result.target}</text>']
    return ('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 330" font-family="sans-serif" font-size="13">\n'
            + '\n'.join(parts) + '\n</svg>\n')
