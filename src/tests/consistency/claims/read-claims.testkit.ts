/** Reads claims out of English, so that a false sentence cannot hide behind a true `claim` field. */

import { range } from 'd3-array';
import { type Diagnosis, findCondition } from '../../../status/cluster/condition.ts';
import { spellNumber } from '../../../text/format.ts';
import { readCauses } from './causes.testkit.ts';

const PHRASES = {
  'can-commit':
    /(?<!some )\bwrites (continue|resume|can (still )?commit)\b(?!, with delays)|just enough (for a write quorum|to write)/i,
  'would-block': /would (block|wait)|other groups can commit|only some writes can commit/i,
  stop: /\bwrites stop\b|(writes|now) cannot commit|only reads still work|writer cannot start|no writer can start|no reads or writes/i,
  delayed: /some writes wait|can commit, with delays/i,
  wait: /(?<!some )\bwrites (still |are )?wait(ing)?\b|a write is waiting|writes have been stopped|are still stopped|writes have waited|now wait for a lock/i,
  copies:
    /(\w+) (?:nodes?|copies|copy) (?:left|(?:is|are) up)|can reach (\w+) node|(\w+) of (?:\d storage nodes|(?:its|their) \d copies)/i,
  'reads-work': /reads (still work|continue)\b|can still be read/i,
  'reads-fail':
    /only pages already in a buffer cache|can be read only from a cache|no instance can serve reads|no reads or writes/i,
  readers:
    /(The writer|\w+ replicas|(?:[RW]\d*(?:,? and |, )?)+) (?:now )?answers? (?:(?:its|the) reads|a share of the reads|from memory)/,
  kept: /no commit was lost|nothing (is|was) lost|has every committed write/i,
  lost: /\b(?!no )([\w,]+) (?:commits?|committed writes?) (?:was|were|is|are) lost/i,
  unrecoverable: /commits may be lost|too many disks|only the backup can help/i,
  breaks: /(\w+) to break group \d+/,
  prompt: /Click (.+) to (?:restart|reconnect) it/,
} as const;

const SPOKEN_KINDS = Object.keys(PHRASES) as (keyof typeof PHRASES)[];
export const CLAIM_KINDS = [...SPOKEN_KINDS, 'cause', 'remedy', 'automatic'] as const;
export type ClaimKind = (typeof CLAIM_KINDS)[number];

export interface Claim {
  readonly kind: ClaimKind;
  /** The protection groups that the claim names. */
  readonly groups?: readonly number[];
  /** How many groups it is about, if it names none. */
  readonly groupCount?: number | 'every';
  /** The number of copies, or of lost commits. */
  readonly count?: number;
  /** A summary's count may be that of an earlier moment. */
  readonly isPast?: boolean;
  /** What a prompt says to click. */
  readonly target?: string;
  readonly fault?: string;
  /** The instances that answer reads, unless only their `count` is given. `writer` stands for the writer. */
  readonly readers?: readonly string[];
  /** True if other instances may answer reads too. */
  readonly isShared?: boolean;
  readonly isFromMemory?: boolean;
}

const NUMBERS = new Map([
  ['no', 0],
  ['none', 0],
  ...range(13).map((n) => [spellNumber(n), n] as const),
]);

const readNumber = (word: string): number | undefined =>
  /^\d/.test(word) ? Number(word.replaceAll(',', '')) : NUMBERS.get(word.toLowerCase());

export const groupsIn = (text: string): readonly number[] =>
  (
    /(PGs?|[Gg]roups?) \d+((,|,? and| or) (PG )?\d+\b(?! of))*/.exec(text)?.[0].match(/\d+/g) ?? []
  ).map(Number);

const groupCountIn = (sentence: string): number | 'every' =>
  sentence.includes('every group')
    ? 'every'
    : Number(/(\d+) of \d+ groups/.exec(sentence)?.[1] ?? 1);

/** While writes are held up, reads can wait behind them for a moment. */
const claimsOfReaders = ({ workloadReaders: readers, writes }: Diagnosis): readonly Claim[] =>
  readers.length > 0 && writes === 'commit' ? [{ kind: 'readers', readers }] : [];

export function claimsOfDiagnosis(diagnosis: Diagnosis): readonly Claim[] {
  const { writes, reads, groups, remedy } = diagnosis;
  const blocked = findCondition(diagnosis, 'no-quorum', 'stale-nodes')?.count.groups ?? [];
  const lostCount = findCondition(diagnosis, 'commits-lost')?.lostCount;
  const kinds: readonly (ClaimKind | false | undefined)[] = [
    writes === 'commit' && 'can-commit',
    writes === 'delayed' && 'delayed',
    writes === 'wait' && 'stop',
    reads === 'served' ? 'reads-work' : 'reads-fail',
    findCondition(diagnosis, 'beyond-repair') && 'unrecoverable',
    (writes === 'wait' || writes === 'would-block' || !!remedy.action) && 'remedy',
    remedy.isAutomatic && 'automatic',
  ];
  return [
    ...kinds.flatMap((kind) => (kind ? { kind } : [])),
    ...claimsOfReaders(diagnosis),
    ...(lostCount ? [{ kind: 'lost', count: lostCount } as const] : []),
    ...(writes === 'would-block' ? [{ kind: writes, groups: blocked }] : []),
    ...groups.map(({ id, left }): Claim => ({ kind: 'copies', count: left, groups: [id] })),
  ];
}

function readReaders(name: string, clause: string): Claim {
  const [kind, isFromMemory] = ['readers', clause.endsWith('memory')] as const;
  if (name.endsWith('replicas'))
    return { kind, count: readNumber(name.split(' ')[0] ?? '') ?? NaN };
  const readers = name.match(/[RW]\d*/g) ?? ['writer'];
  return { kind, readers, isFromMemory, isShared: isFromMemory || clause.includes('a share') };
}

function readClaim(
  kind: keyof typeof PHRASES,
  sentence: string,
  text: string,
  isPast: boolean,
): Claim | [] {
  const match = PHRASES[kind].exec(sentence);
  if (!match) return [];
  const word = match.slice(1).find(Boolean) ?? '';
  const groups = groupsIn(sentence);
  if (kind === 'prompt' || kind === 'breaks') return { kind, groups, target: word };
  if (kind === 'would-block') return { kind, groups: groups.length > 0 ? groups : groupsIn(text) };
  if (kind === 'readers') return readReaders(word, match[0]);
  const count = readNumber(word);
  if (kind === 'lost' && count !== undefined) return { kind, count };
  if (kind !== 'copies') return { kind };
  return count === undefined
    ? []
    : { kind, count, isPast, groups, groupCount: groupCountIn(sentence) };
}

export const readClaims = (text: string, isPast = false): readonly Claim[] =>
  text
    .split(/(?<=\.) /)
    .flatMap((sentence) => [
      ...SPOKEN_KINDS.flatMap((kind) => readClaim(kind, sentence, text, isPast)),
      ...readCauses(sentence).map((cause): Claim => ({ kind: 'cause', ...cause })),
    ]);
