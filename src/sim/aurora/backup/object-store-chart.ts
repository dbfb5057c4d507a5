import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import { type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { RestoreVolumeRequest } from '../messages/messages.ts';
import type { BackupUploadAck, BackupUploadRequest } from '../messages/messages-maintenance.ts';
import { note } from '../notes/note.ts';
import {
  backedUpLsn,
  ingestBackup,
  newObjectStore,
  type ObjectStore,
  type ObjectStoreInput,
} from './object-store.ts';
import { restore } from './object-store-restore.ts';

/**
 * Stores the redo that a segment uploaded, and notifies all members of the group of its backed-up
 * LSN.
 */
function onStage(
  store: ObjectStore,
  { message }: Delivery<BackupUploadRequest>,
): RuleResult<ObjectStore> {
  const { group, members } = message;
  const from = backedUpLsn(store, group);
  const next = ingestBackup(store, message);
  const upTo = backedUpLsn(next, group);
  const staged: BackupUploadAck = { type: 'STAGED', group, upTo };
  const effects: Effect[] = members.map((member) => send(member, staged));
  if (upTo > from) effects.push(note({ type: 'backed-up', group, from, to: upTo }));
  return [next, effects];
}

export type ObjectStoreEvent = Delivery<BackupUploadRequest> | Delivery<RestoreVolumeRequest>;

/**
 * The state machine of the object store. It accepts backup uploads from segments and serves restore
 * requests.
 */
export const objectStoreMachine = setup({
  types: {} as { context: ObjectStore; events: ObjectStoreEvent; input: ObjectStoreInput },
  actions: protocolActions,
}).createMachine({
  id: 'object store',
  context: ({ input }) => newObjectStore(input),
  initial: 'available',
  states: {
    available: {
      on: {
        STAGE: { actions: ruleAction(onStage) },
        RESTORE_VOLUME: { actions: ruleAction(restore) },
      },
    },
  },
});
