/** Passes the lags on the replicas' cards to the lag track, which is painted separately. */
import { createStore } from 'zustand/vanilla';
import { memoize } from '../../base/memoize.ts';
import type { LagsByReplica } from '../../sim/database/reads/replica-lag.ts';

/** Returns a player's store. */
export const cardLagStoreOf = memoize((_player: object) => createStore<LagsByReplica>(() => ({})));
