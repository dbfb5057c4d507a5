import { useState } from 'react';
import {
  type TransactionLookup,
  TransactionReader,
} from '../../../app/tracing/transaction-reader.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { usePage } from './page.ts';
import { useTimeSlicedTask } from './use-sliced-task.ts';

/** What became of a transaction up to the present moment; null while that is looked for. Always the same one. */
export function useTransactionHistory(txn: TxnId): TransactionLookup | null {
  const { player } = usePage();
  const [reader] = useState(() => new TransactionReader(player, txn));
  return useTimeSlicedTask(reader);
}
