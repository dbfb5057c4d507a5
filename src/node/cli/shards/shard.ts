import { err, ok, type Result } from '../../../sim/engine/result.ts';

/** One of several machines that share the parts of a question. */
export interface Shard {
  readonly number: number;
  readonly of: number;
}

/** Parts that are carried out at once: no more than these are lost when a machine is stopped. */
export interface ShardPiece {
  readonly from: number;
  readonly to: number;
}

export const SINGLE_SHARD: Shard = { number: 1, of: 1 };

/** Even a short question can be shared among so many. */
const PIECES = 1_000;
/** Some seconds of work. */
const MAX_PARTS_PER_PIECE = 200;
const MAX_SHARDS = 100_000;

export const printShard = ({ number, of }: Shard): string => `${number}/${of}`;

export function shardFrom(text: string): Result<Shard> {
  const [, first, last] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const shard = { number: Number(first), of: Number(last) };
  if (shard.number >= 1 && shard.number <= shard.of && shard.of <= MAX_SHARDS) return ok(shard);
  return err(`--shard takes a shard number and a total, like 3/100, not "${text}".`);
}

/**
 * The pieces of a shard. How a question is cut depends on its size alone, and each piece is in one shard: so the same
 * piece can be told in the files of any shards.
 */
export function* shardPieces(
  size: number,
  { number, of }: Shard = SINGLE_SHARD,
): Generator<ShardPiece> {
  const length = Math.min(MAX_PARTS_PER_PIECE, Math.ceil(size / PIECES));
  const pieces = Math.ceil(size / length);
  const end = Math.floor((number * pieces) / of);
  for (let i = Math.floor(((number - 1) * pieces) / of); i < end; i++)
    yield { from: i * length + 1, to: Math.min(size, (i + 1) * length) };
}

export function partsIn(pieces: Iterable<ShardPiece>): number {
  let parts = 0;
  for (const { from, to } of pieces) parts += to - from + 1;
  return parts;
}
