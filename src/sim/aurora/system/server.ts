import type { SystemStatement } from '../../database/statements/system.ts';
import type { Replica } from '../replica/replica.ts';
import type { Writer } from '../writer/writer.ts';

/** An instance that serves statements. */
export type Server = Writer | Replica;

export type SystemStatementOf<D extends SystemStatement['does']> = Extract<
  SystemStatement,
  { does: D }
>;
