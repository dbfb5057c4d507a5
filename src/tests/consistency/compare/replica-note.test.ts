import { expect, it } from 'vitest';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct } from '../../../sim/aurora/script-builders.ts';
import { openTwoClusters } from './driver.testkit.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const kill = (target: string): Act => ({ op: 'crash', target });

it.each<[string, readonly Act[], string]>([
  ['one node is left', NODES.slice(1).map(kill), 'answers read queries'],
  ['all six nodes are dead', NODES.map(kill), 'cannot fetch pages'],
  ['every message is lost', [{ op: 'loss', ppm: 1_000_000 }], 'cannot fetch pages'],
  ['no node can reach it', [partitionAct(NODES, ['R1'])], 'cannot fetch pages'],
])('says whether the replica answers reads when %s', async (_, acts, note) => {
  const view = await openTwoClusters();
  for (const act of acts) view.player.executeAct(act);
  view.wait(1_000);
  const notes = sceneTexts(view.draw().scene).filter((text) => /answers read|fetch/.test(text));
  expect(notes).toEqual([note]);
});
