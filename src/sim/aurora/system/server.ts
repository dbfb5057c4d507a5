import type { SystemStatement } from '../../database/statements/system.ts';
import type { Replica } from '../replica/replica.ts';
import type { Writer } from '../writer/writer.ts';

/** A database instance that can serve SQL statements. */
export type Server = Writer | Replica;

export type SystemStatementOf<D extends SystemStatement['does']> = Extract<
  SystemStatement,
  { does: D }
>;
