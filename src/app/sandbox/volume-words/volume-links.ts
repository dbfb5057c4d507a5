/** The actions that a caption offers among many nodes. They are ordinary acts, so links replay them. */

import { type WordRow, writeRowAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { writtenWords } from '../../../scenario/acts/written-words.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { wordInRun } from '../../stepper/send-word.ts';
import { idleSession } from '../../stepper/sessions.ts';
import { writableRows } from '../../stepper/word-rows.ts';
import type { CaptionLink } from '../sandbox-screen.ts';
import type { SandboxState } from '../sandbox-state.ts';
import { growLinks } from './growing-volume.ts';

/** Offers a write to a group without a quorum, which the load seldom reaches. */
function writeLinks(player: RunPlayer, { diagnosis }: SandboxState): readonly CaptionLink[] {
  const blocked = diagnosis.writes === 'would-block' && findCondition(diagnosis, 'no-quorum');
  if (!blocked) return [];
  const word = wordInRun(player.run()) ?? DEFAULT_WORD;
  const hasWord = ({ text }: WordRow): boolean =>
    writtenWords(player.run().interventions).some((each) => each.word === text.value);
  const rowIn = (id: GroupId) => {
    const rows = writableRows(player, id, word);
    return rows.find((row) => !hasWord(row)) ?? rows[0];
  };
  const group = blocked.count.groups.find(rowIn);
  if (group === undefined) return [];
  const write = (): void => {
    const row = rowIn(group);
    if (!row) return;
    player.executeAct({ ...writeRowAct(row, word), session: idleSession(player) });
    player.play();
  };
  return [[`Write to group ${group}`, write]];
}

/** Adds the volume's links around `skips`, which matter more during a fault than a growth does. */
export const volumeLinks = (
  player: RunPlayer,
  state: SandboxState,
  skips: readonly CaptionLink[],
): readonly CaptionLink[] => [
  ...(state.healing || state.wait ? [] : writeLinks(player, state)),
  ...skips,
  ...growLinks(player),
];
