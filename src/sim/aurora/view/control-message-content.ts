import type { AuroraMessage } from '../aurora-event.ts';
import type { TruncationRange } from '../volume/epochs.ts';

const truncationLabel = ({ above, upTo }: TruncationRange): string =>
  `truncate ${above + 1}–${upTo}`;

/** Returns a short label for a recovery or control plane message, or null for any other message. */
export function controlMessageLabel(message: AuroraMessage): string | null {
  switch (message.type) {
    case 'RECOVERY_READ':
      return `epoch ${message.epochs.volume}`;
    case 'RECOVERY_STATE':
      return `SCL ${message.scl}`;
    case 'TRUNCATE': {
      const range = message.ranges.at(-1);
      return range ? truncationLabel(range) : 'truncate';
    }
    case 'REFUSED':
      return message.reason.replaceAll('-', ' ');
    case 'OPEN_VOLUME':
      return `request epoch ${message.expected + 1}`;
    case 'VOLUME_OPENED':
      return `epoch ${message.epoch}`;
    case 'VOLUME_REFUSED':
      return 'stale epoch';
    case 'RECORD_RANGE':
      return truncationLabel(message.range);
    case 'TRUNCATED':
      return 'truncated';
    case 'RANGE_RECORDED':
      return 'range recorded';
    case 'ROLE':
    case 'ENDPOINT':
      return `writer: ${message.writer}`;
    case 'TAKE_OVER':
      return 'promote';
    case 'VOLUME_READY':
      return 'volume open';
    case 'REGISTER':
      return 'request role';
    case 'RESOLVE':
      return 'look up writer';
    case 'LAUNCH':
      return 'start';
    case 'SHUT_DOWN':
      return 'shut down';
    case 'REJOIN':
      return 'restart';
    case 'REPLICA_REMOVED':
      return `${message.instance} deleted`;
    case 'HEALTH_CHECK':
    case 'HEALTHY':
    case 'HEARTBEAT':
    case 'POINTS':
      return '';
    default:
      return null;
  }
}
