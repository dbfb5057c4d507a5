import { droppedMessageName } from '../../../analysis/wording/faults.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView, FlightView } from '../../../sim/aurora/view/view.ts';
import { dropActFor } from '../../../status/components/droppable.ts';
import { formatCount } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
import { Button } from '../../kit/button.tsx';
import { ColumnHeads } from '../../kit/column-heads.tsx';
import { EventGlyph } from '../../kit/glyphs/event-glyph.tsx';
import { useApplyAct } from '../hooks/use-run-action.ts';
import type { SelectionProps } from './facts/fact.ts';
import tableStyles from './facts/fact-list.module.css';
import styles from './network-tab.module.css';

/** The maximum number of messages to list. The caption shows the total. */
const MAX_ROWS = 40;

function involvesEntity(flight: FlightView, { kind, id }: EntityRef, view: ClusterView): boolean {
  switch (kind) {
    case 'node':
    case 'instance':
    case 'client':
    case 'service':
      return flight.fromHost === id || flight.toHost === id;
    case 'segment':
      return flight.from === id || flight.to === id;
    case 'group':
      return flight.group === Number(id);
    case 'zone':
      return view.hosts.some(
        (host) => host.az === id && (flight.fromHost === host.id || flight.toHost === host.id),
      );
    case 'record':
      return (
        flight.first !== null && flight.first <= Number(id) && Number(id) <= (flight.last ?? 0)
      );
    case 'transaction':
      return flight.txns.includes(Number(id));
    case 'page':
      return flight.page === Number(id);
  }
}

/** The glyph and the label of each kind of message. Both default to the name of the kind. */
const KINDS: Partial<Record<FlightView['kind'], { glyph?: string; label?: string }>> = {
  query: { glyph: 'sql' },
  reply: { glyph: 'commit' },
  stream: { label: 'redo stream' },
  feedback: { glyph: 'setting', label: 'replica status' },
  'page-request': { label: 'page request' },
  refusal: { glyph: 'fail', label: 'rejection' },
  'gossip-fill': { glyph: 'gossip', label: 'gossip reply' },
  recovery: { label: 'recovery request' },
  'recovery-answer': { label: 'recovery reply' },
  hydration: { label: 'repair' },
  order: { label: 'control message' },
};

function describeContents({ first, last, page }: FlightView): string {
  if (first !== null)
    return first === last || last === null ? `LSN ${first}` : `LSN ${first}–${last}`;
  return page === null ? '–' : `page ${page}`;
}

/** It stays mounted after the drop, so that it keeps the keyboard focus. */
function DropButton({ flight }: { readonly flight: FlightView }) {
  const applyAct = useApplyAct();
  const act = dropActFor({ ...flight, lost: null });
  if (!act) return null;
  return (
    <button
      type="button"
      className={styles['drop']}
      aria-label={`Drop ${droppedMessageName(act)}`}
      aria-disabled={flight.lost !== null}
      onClick={() => applyAct(act)}
    >
      Drop
    </button>
  );
}

/**
 * Offers to drop each message that carries or acknowledges a record, because a click on a message
 * selects its record. Like `DropButton`, these stay mounted after a drop.
 */
export function RecordDropButtons({ view, selection }: SelectionProps) {
  const lsn = Number(selection.id);
  const applyAct = useApplyAct();
  const buttons = view.flights.flatMap((flight) => {
    const { id, first, last, lost } = flight;
    const isAboutRecord = last !== null && (first ?? last) <= lsn && lsn <= last;
    const act = isAboutRecord && dropActFor({ ...flight, lost: null });
    if (!act) return [];
    return (
      <Button key={id} aria-disabled={lost !== null} onClick={() => applyAct(act)}>
        Drop {droppedMessageName(act)}
      </Button>
    );
  });
  return buttons.length === 0 ? null : (
    <div className={styles['drops']} role="group" aria-label="Messages in flight">
      {buttons}
    </div>
  );
}

export function NetworkTab({ view, selection }: SelectionProps) {
  const flights = view.flights.filter((flight) => involvesEntity(flight, selection, view));
  return (
    <table className={tableStyles['table']}>
      <caption>{formatCount(flights.length, 'message')} in flight</caption>
      <ColumnHeads names={['Message', 'Route', 'Contents', 'Arrival']} />
      <tbody>
        {flights.slice(0, MAX_ROWS).map((flight) => (
          <tr key={flight.id}>
            <td>
              <span className={styles['kind']}>
                <EventGlyph name={KINDS[flight.kind]?.glyph ?? flight.kind} />{' '}
                {KINDS[flight.kind]?.label ?? flight.kind}
              </span>
            </td>
            <td>
              {flight.fromHost} → {flight.toHost}
            </td>
            <td>{describeContents(flight)}</td>
            <td>
              {flight.lost ? `lost: ${flight.lost}` : formatClockTime(flight.dueUs)}
              <DropButton flight={flight} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
