import { sum } from 'd3-array';
import { err, ok, type Result } from '../../../sim/engine/result.ts';

/**
 * Shard `number` of `total`, counted from 1. Each shard of a job can run on a different machine.
 */
export interface Shard {
  readonly number: number;
  readonly total: number;
}

/**
 * A piece of a job: an inclusive range of part numbers, such as fuzz seeds, that runs as one batch.
 * If a machine stops, only its unfinished pieces are lost.
 */
export interface JobRange {
  readonly from: number;
  readonly to: number;
}

export const SINGLE_SHARD: Shard = { number: 1, total: 1 };

/**
 * A job is split into about this many pieces, so that even a small job can be spread over many
 * shards.
 */
const TARGET_PIECE_COUNT = 1_000;
/** Limits a piece to a few seconds of work. */
const MAX_PARTS_PER_PIECE = 200;
const MAX_SHARDS = 100_000;

export const formatShard = ({ number, total }: Shard): string => `${number}/${total}`;

export function parseShard(text: string): Result<Shard> {
  const [, first, last] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const shard = { number: Number(first), total: Number(last) };
  if (shard.number >= 1 && shard.number <= shard.total && shard.total <= MAX_SHARDS)
    return ok(shard);
  return err(`--shard takes a shard number and a total, like 3/100, not "${text}".`);
}

/**
 * Yields the pieces of a shard. Piece boundaries depend only on the job's size, and each piece
 * belongs to exactly one shard. A piece can therefore be matched across results files, even if they
 * used different shard counts.
 */
export function* shardPieces(
  size: number,
  { number, total }: Shard = SINGLE_SHARD,
): Generator<JobRange> {
  const pieceSize = Math.min(MAX_PARTS_PER_PIECE, Math.ceil(size / TARGET_PIECE_COUNT));
  const pieces = Math.ceil(size / pieceSize);
  const end = Math.floor((number * pieces) / total);
  for (let i = Math.floor(((number - 1) * pieces) / total); i < end; i++)
    yield { from: i * pieceSize + 1, to: Math.min(size, (i + 1) * pieceSize) };
}

export const countParts = (pieces: Iterable<JobRange>): number =>
  sum(pieces, ({ from, to }) => to - from + 1);
