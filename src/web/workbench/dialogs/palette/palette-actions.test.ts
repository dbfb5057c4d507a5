import { describe, expect, it } from 'vitest';
import { createWorld } from '../../../../scenario/open.ts';
import { DEFAULT_RUN } from '../../../../scenario/presets.ts';
import { buildClusterView } from '../../../../sim/aurora/view/cluster-view.ts';
import { findEntityInQuery } from './palette-actions.ts';

describe('findEntityInQuery', () => {
  const view = buildClusterView(createWorld(DEFAULT_RUN));

  it.each([
    ['B2', { kind: 'node', id: 'B2' }],
    ['crash b2', { kind: 'node', id: 'B2' }],
    ['isolate R1 now', { kind: 'instance', id: 'R1' }],
    ['b22', null],
    ['crash', null],
    ['', null],
  ])('returns the node or instance that the query names, or null: %s', (text, subject) => {
    expect(findEntityInQuery(view, text)).toEqual(subject);
  });
});
