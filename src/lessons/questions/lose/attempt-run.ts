/** The run in which the reader tries to lose a commit, and the acts that follow from their choices. */

import type { Run } from '../../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct } from '../../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { orderRow } from '../../captions/stepper/word-acts.ts';
import { crashActs, partitionActs, restartActs } from '../../fault-acts.ts';
import type { QuestionOpening } from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';
import { selectAct } from '../../kit/uncached-rows.ts';
import { insertOrdersAct } from '../../kit/write-acts.ts';

export const NODES: readonly string[] = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
export const NEW_WRITER = 'R1';
export const READ_QUORUM = 3;
export const READ_SESSION = FIRST_CONSOLE_SESSION + 1;
const ROW_ID = 7;

export type WriteQuorum = 3 | 4;

export const writeQuorumOf = ({ scenario }: Run): WriteQuorum =>
  scenario.config.mutations.includes('three-writes') ? 3 : 4;

export const nodesExcept = (nodes: readonly string[]): readonly string[] =>
  NODES.filter((id) => !nodes.includes(id));

/** Opens an idle cluster. Earlier commits fill the logs, and split the page that the row goes to. */
export function openingWithQuorum(writeQuorum: WriteQuorum): QuestionOpening {
  const { config } = SIX_COPIES_PRESET;
  return {
    run: sixCopiesRun(
      {
        mutations: writeQuorum === 3 ? ['three-writes'] : [],
        // The insert must not wait for a page from a node that it cannot reach.
        cachePages: config.pagesPerGroup + 1,
        // The read would otherwise wait for seconds until the client finds the new writer.
        detection: { ...config.detection, endpointUs: millis(10) },
        workload: { on: false },
      },
      114,
      [{ at: endOfInstant(millis(1)), act: insertOrdersAct(ROW_ID - 3, ['tea', 'tea', 'tea']) }],
    ),
    at: endOfInstant(millis(12)),
    rateUs: 1_400,
  };
}

/** Returns the word that an act inserts as the reader's row, or null for any other act. */
export function insertedWord(act: Act): string | null {
  const statement = act.op === 'sql' ? act.statements[0] : undefined;
  const [id, word] = (statement?.kind === 'insert' && statement.rows[0]) || [];
  return id === ROW_ID && typeof word === 'string' ? word : null;
}

/**
 * Inserts the row on `nodes` alone. Gossip must not copy it to the other nodes, and the redo stream
 * must not put it in the replica's cache, which outlives a failover.
 */
export function writeActs(nodes: readonly string[], word: string): readonly Act[] {
  const others = nodesExcept(nodes);
  return [
    partitionAct(['W'], [NEW_WRITER]),
    ...(others.length > 0 ? partitionActs(['W', ...nodes], others) : []),
    insertOrdersAct(ROW_ID, [word]),
  ];
}

/** Crashes the writer and every node but `nodes`, and fails over without the wait for missed heartbeats. */
export const failoverActs = (nodes: readonly string[]): readonly Act[] => [
  ...crashActs(['W', ...nodesExcept(nodes)]),
  { op: 'promote', target: NEW_WRITER },
];

const SELECT_ROW = selectAct(orderRow(ROW_ID), CLUSTER_ENDPOINT);

export const SELECT_TEXT = SELECT_ROW.text.replace(/;$/, '');

/** Repairs every fault in storage and reads the row. The client retries until the volume is open. */
export const readActs = (downNodes: readonly string[]): readonly Act[] => [
  ...restartActs(downNodes),
  { op: 'partition', from: NODES, to: ['W', ...NODES], on: false },
  { ...SELECT_ROW, session: READ_SESSION },
];
