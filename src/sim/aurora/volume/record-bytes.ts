import { deltaBytes } from '../../database/pages/describe-delta.ts';
import type { LogRecord } from './record.ts';

/** Returns the nominal size of a redo record on the wire, including its header. */
export const recordBytes = (record: LogRecord): number => deltaBytes(record.delta);

export const totalRecordBytes = (records: readonly LogRecord[]): number =>
  records.reduce((sum, record) => sum + recordBytes(record), 0);
