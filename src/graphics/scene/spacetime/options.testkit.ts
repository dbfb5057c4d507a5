import type { SpacetimeDisplayOptions } from './spacetime-types.ts';

/** Returns the options of a diagram in which nothing is selected, zoomed or scrolled. */
export const spacetimeOptions = (
  overrides: Partial<SpacetimeDisplayOptions>,
): SpacetimeDisplayOptions => ({
  labels: 'usual',
  group: 0,
  selected: null,
  hoveredMarkId: null,
  pxPerMs: null,
  collapseIdle: true,
  endUs: null,
  nowUs: 0,
  cursor: null,
  expandedStreak: null,
  ...overrides,
});
