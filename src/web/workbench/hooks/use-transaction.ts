import { useState } from 'react';
import {
  type TransactionLookup,
  TransactionReader,
} from '../../../app/tracing/transaction-reader.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { useTimeSlicedTask } from '../../kit/hooks/use-sliced-task.ts';

/**
 * Returns a transaction's history up to the playhead, or null while it is being looked up. `txn`
 * must not change between renders.
 */
export function useTransactionHistory(txn: TxnId): TransactionLookup | null {
  const { player } = usePage();
  const [reader] = useState(() => new TransactionReader(player, txn));
  return useTimeSlicedTask(reader);
}
