import { expect, it } from 'vitest';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { idleClusterView } from '../../../../graphics/scene/fixtures.testkit.ts';
import { segmentsOfSelection } from './selected-segments.ts';

const RECORD_LSN = 2_000;
const idle = idleClusterView();
const view = {
  ...idle,
  groups: idle.groups.map((group) => (group.id === 2 ? { ...group, tail: RECORD_LSN } : group)),
};

it.each<readonly [EntityRef['kind'], string, readonly number[]]>([
  ['page', `${view.groups[3]?.firstPage}`, [3]],
  ['page', '99999', []],
  ['record', `${RECORD_LSN}`, [2]],
  ['record', '1', [0, 1, 2, 3]],
  ['instance', 'W', [0, 1, 2, 3]],
])('the log of %s %s shows protection groups %j', (kind, id, expected) => {
  const groups = segmentsOfSelection(view, { kind, id }).map(({ group }) => group);
  expect([...new Set(groups)]).toEqual(expected);
});
