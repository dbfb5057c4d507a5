import { undoPageOf } from '../database/pages/layout.ts';
import { clientOfSession } from '../database/statements/connections.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ExternalMessage } from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import type { AuroraMessage } from './aurora-event.ts';
import { burstMessage } from './client/load-generator.ts';
import type { NetworkState } from './cluster/network.ts';
import type { Act } from './intervention.ts';
import {
  CONTROL_PLANE_ID,
  isInstanceId,
  LOAD_GENERATOR_ID,
  OBJECT_STORE_ID,
} from './volume/topology.ts';

type CommandAct = Extract<
  Act,
  {
    readonly op:
      | 'crash'
      | 'sql'
      | 'write'
      | 'read'
      | 'workload'
      | 'reserve-row'
      | 'control'
      | 'corrupt'
      | 'promote'
      | 'add-instance'
      | 'remove-instance'
      | 'set-tier'
      | 'replace'
      | 'patch'
      | 'extended-loss'
      | 'grow'
      | 'records'
      | 'restore-volume';
  }
>;

const messageTo = (to: ActorId, message: AuroraMessage): ExternalMessage => ({ to, message });

/** Translates an act that leaves the network unchanged into a message to one actor. */
export function commandMessage(network: NetworkState, act: CommandAct): ExternalMessage {
  switch (act.op) {
    case 'crash':
      return messageTo(act.target, signal('CRASH'));
    case 'sql': {
      const { session, endpoint, statements, text } = act;
      const writer = network.endpoint;
      return messageTo(clientOfSession(session), {
        type: 'SUBMIT',
        endpoint,
        writer,
        statements,
        text,
      });
    }
    case 'write':
      return messageTo(LOAD_GENERATOR_ID, burstMessage(act));
    case 'read':
      return messageTo(LOAD_GENERATOR_ID, { type: 'READ_ONCE', endpoint: act.target });
    case 'workload':
      return messageTo(LOAD_GENERATOR_ID, { type: 'SET_WORKLOAD', workload: act.workload });
    case 'reserve-row':
      return messageTo(LOAD_GENERATOR_ID, { type: 'RESERVE_ROW', id: act.id });
    case 'control':
      return messageTo(CONTROL_PLANE_ID, act.on ? signal('CONTROL_UP') : signal('CONTROL_DOWN'));
    case 'corrupt':
      return messageTo(act.target, { type: 'CORRUPT', page: act.page });
    case 'promote':
      return messageTo(CONTROL_PLANE_ID, { type: 'PROMOTE', target: act.target });
    case 'add-instance':
      return messageTo(CONTROL_PLANE_ID, { ...act, type: 'ADD_INSTANCE' });
    case 'remove-instance':
      return messageTo(CONTROL_PLANE_ID, { ...act, type: 'REMOVE_INSTANCE' });
    case 'set-tier':
      return messageTo(CONTROL_PLANE_ID, { ...act, type: 'SET_TIER' });
    case 'replace':
      return messageTo(CONTROL_PLANE_ID, {
        type: 'REPLACE',
        target: act.target,
        reason: act.reason,
      });
    case 'patch': {
      const { target } = act;
      return messageTo(isInstanceId(target) ? target : CONTROL_PLANE_ID, { type: 'PATCH', target });
    }
    case 'extended-loss':
      return messageTo(CONTROL_PLANE_ID, { type: 'EXTENDED_LOSS', az: act.az, on: act.on });
    case 'records': {
      const pages = act.groups.map((group) => undoPageOf(network.cluster.config, group, 0));
      return messageTo(LOAD_GENERATOR_ID, { type: 'RAW', pages });
    }
    case 'grow':
      return messageTo(CONTROL_PLANE_ID, { type: 'GROW', ...(act.count && { count: act.count }) });
    case 'restore-volume':
      return messageTo(OBJECT_STORE_ID, { type: 'RESTORE_VOLUME', toUs: act.toUs });
  }
}
