/** Makes “Read it back” the main button, from a fault that puts the reader's word in doubt until they read it. */

import { deepEqual } from '../../../base/json-values.ts';
import { allActsOf } from '../../../scenario/acts/left-out.ts';
import { latestWord, type WrittenWord } from '../../../scenario/acts/written-words.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { findHostView, findInstanceView } from '../../../status/components/nodes.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { loadedDetails } from '../details/load-details.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

/** True for the writer, and for a storage node with a copy of the word's group. */
function keepsWord(player: RunPlayer, written: WrittenWord, id: string): boolean {
  const view = player.view();
  if (!findHostView(view, id)) return findInstanceView(view, id)?.role === 'writer';
  const group = loadedDetails()?.volumeWords.groupOfWord(player, written);
  return view.groups.some(
    (each) => each.id === (group ?? each.id) && each.segments.some(({ host }) => host === id),
  );
}

function threatens(player: RunPlayer, written: WrittenWord, act: Act): boolean {
  if (act.op === 'crash' || act.op === 'lose' || (act.op === 'isolate' && act.on))
    return keepsWord(player, written, act.target);
  return act.op === 'crash-zone' || act.op === 'promote' || (act.op === 'isolate-zone' && act.on);
}

const readsRow = (act: Act, { statement: { table, where } }: WrittenWord): boolean =>
  act.op === 'sql' &&
  act.statements.some(
    (each) =>
      each.kind === 'select' && each.table.table === table.table && deepEqual(each.where, where),
  );

/** Returns a function that adds the offer to the live screen while it is due. */
export function trackReadBack(player: RunPlayer) {
  let run = player.run();
  // An act is judged when it is added, because a failover or a repair changes its target's role.
  // The acts of a link or a file are not the reader's own.
  const isThreat = new WeakMap(allActsOf(run).map(({ act }) => [act, false]));
  const judgeNewActs = (): void => {
    if (run === player.run() || (player.state() === 'seeking' && !player.lastJump().openedAt))
      return;
    run = player.run();
    for (const { act, at } of allActsOf(run)) {
      if (isThreat.has(act)) continue;
      const written = !player.lastJump().openedAt && latestWord(run, at);
      isThreat.set(act, !!written && threatens(player, written, act));
    }
  };
  player.subscribe(judgeNewActs);
  return (live: ScreenContent): ScreenContent => {
    // The player may notify the page first.
    judgeNewActs();
    const written = latestWord(player.run(), player.position());
    if (!written) return live;
    const last = interventionsUpTo(player.run(), player.position()).findLast(
      ({ act }) => act === written.update.act || isThreat.get(act) || readsRow(act, written),
    );
    return last && isThreat.get(last.act)
      ? { ...live, word: written.word, offersReadBack: true }
      : live;
  };
}
