import { useMemo } from 'react';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { type EventSender, sendersOfEvent } from '../../../../sim/aurora/view/chart-senders.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { type ChartView, flattenChartStates } from '../../../../sim/aurora/view/view-chart.ts';
import { messageDisplayName } from '../../../../text/message-names.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { menuActionsFor } from '../../actions/actions.ts';
import { ActionButton } from '../action-button.tsx';
import styles from './chart-tab.module.css';
import { findSendableEvents, type SendableEvent } from './sendable-events.ts';
import { SENDER_LABELS } from './state-text.ts';

interface AcceptedEventsProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
  readonly chart: ChartView;
  /** The type of the last event that the actor received. */
  readonly lastEvent: string | null;
}

/**
 * Lists the events that the state machine accepts in its current state. Events that the user can
 * trigger are buttons, and the rest are grouped by sender.
 */
export function AcceptedEvents({ view, selection, chart, lastEvent }: AcceptedEventsProps) {
  const sendable = useSendableEvents(view, selection, chart);
  const events = listAcceptedEvents(chart);
  const userEvents = sendable.filter(({ event }) => events.includes(event));
  const others = events.filter((event) => userEvents.every((entry) => entry.event !== event));
  return (
    <>
      {userEvents.length > 0 ? (
        <section>
          <h3 className={styles['title']}>Events you can send</h3>
          <div role="group" aria-label="Events you can send" className={styles['actions']}>
            {userEvents.map(({ event, action }) => (
              <ActionButton
                key={event}
                action={{ ...action, shortLabel: messageDisplayName(event) }}
              />
            ))}
          </div>
        </section>
      ) : null}
      <section>
        <h3 className={styles['title']}>
          {userEvents.length > 0 ? 'Other accepted events' : 'Accepted events'}, by sender
        </h3>
        <dl className={styles['senders']}>
          {groupBySender(chart.chart.id, others).map(([sender, sent]) => (
            <div key={sender}>
              <dt>{SENDER_LABELS[sender]}</dt>
              {sent.map((event) => (
                <dd key={event} data-last={event === lastEvent || undefined}>
                  {messageDisplayName(event)}
                </dd>
              ))}
            </div>
          ))}
        </dl>
        {others.length === 0 ? <p className={styles['none']}>None.</p> : null}
      </section>
    </>
  );
}

/**
 * Returns the events that the user can trigger. Finding them takes a dry run per action, so the
 * result is cached until the actions or the active states change.
 */
function useSendableEvents(
  view: ClusterView,
  selection: EntityRef,
  chart: ChartView,
): readonly SendableEvent[] {
  const { player } = usePage();
  const actions = menuActionsFor(view, selection);
  const stateKey = chart.active.join(' ');
  const actionsKey = JSON.stringify(
    actions.map(({ effect, disabledReason }) => [effect, disabledReason]),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: `stateKey` and `actionsKey` compare the states and actions by value.
  return useMemo(
    () => findSendableEvents(player, selection.id, actions),
    [player, selection.id, stateKey, actionsKey],
  );
}

const listAcceptedEvents = ({ chart, active }: ChartView): readonly string[] => [
  ...new Set(
    flattenChartStates(chart)
      .filter(({ path }) => active.includes(path))
      .flatMap(({ transitions }) => transitions.map(({ event }) => event)),
  ),
];

function groupBySender(
  machine: string,
  events: readonly string[],
): readonly (readonly [EventSender, readonly string[]])[] {
  const groups = new Map<EventSender, string[]>();
  for (const event of events) {
    const [sender = 'self'] = sendersOfEvent(machine, event);
    groups.set(sender, [...(groups.get(sender) ?? []), event]);
  }
  return [...groups].toSorted(([a], [b]) => SENDER_ORDER.indexOf(a) - SENDER_ORDER.indexOf(b));
}

const SENDER_ORDER = Object.keys(SENDER_LABELS);
