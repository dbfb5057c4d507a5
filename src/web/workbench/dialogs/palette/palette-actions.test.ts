import { describe, expect, it } from 'vitest';
import { createWorld } from '../../../../scenario/open.ts';
import { DEFAULT_RUN } from '../../../../scenario/presets.ts';
import { buildClusterView } from '../../../../sim/aurora/view/cluster-view.ts';
import { findEntityInQuery } from './palette-actions.ts';

describe('what is typed into the palette', () => {
  const view = buildClusterView(createWorld(DEFAULT_RUN));

  it.each([
    ['B2', { kind: 'node', id: 'B2' }],
    ['crash b2', { kind: 'node', id: 'B2' }],
    ['isolate R1 now', { kind: 'instance', id: 'R1' }],
    ['b22', null],
    ['crash', null],
    ['', null],
  ])('names a machine or none: %s', (text, subject) => {
    expect(findEntityInQuery(view, text)).toEqual(subject);
  });
});
