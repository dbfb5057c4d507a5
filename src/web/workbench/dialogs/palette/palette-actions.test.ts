import { describe, expect, it } from 'vitest';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { createWorld } from '../../../../scenario/open.ts';
import { DEFAULT_RUN } from '../../../../scenario/presets.ts';
import { buildClusterView } from '../../../../sim/aurora/view/cluster-view.ts';
import { findEntityInQuery, findPaletteActions } from './palette-actions.ts';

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

describe('adding a replica', () => {
  function additionWith(replicas: number, query: string, selection: EntityRef | null = null) {
    const { scenario } = DEFAULT_RUN;
    const run = {
      ...DEFAULT_RUN,
      scenario: { ...scenario, config: { ...scenario.config, replicas } },
    };
    const actions = findPaletteActions(buildClusterView(createWorld(run)), query, {
      selection,
      commands: [],
    });
    return actions.filter(({ action }) => action.id === 'add-instance');
  }

  it.each([
    [1, 'c'],
    [2, 'a'],
    [3, 'b'],
    [14, 'a'],
  ])('goes through the zones: with %i, into %s', (replicas, zone) => {
    expect(additionWith(replicas, 'add a replica')).toMatchObject([{ id: `${zone} add-instance` }]);
  });

  it('is offered while a machine is selected, and in the zone that the query names', () => {
    expect(additionWith(1, 'add', { kind: 'node', id: 'A1' })).toMatchObject([
      { id: 'c add-instance' },
    ]);
    expect(additionWith(1, 'add a replica in zone B')).toMatchObject([{ id: 'b add-instance' }]);
  });

  it('says why a full cluster takes none', () => {
    expect(additionWith(15, 'add a replica')[0]?.action.disabledReason).toContain('15 replicas');
  });
});
