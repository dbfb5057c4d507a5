import { Copy } from 'lucide-react';
import { memo } from 'react';
import type { EventListRow } from '../../../app/store/app-store.ts';
import { formatClockTime } from '../../../text/time.ts';
import { Button } from '../../kit/button.tsx';
import { EventGlyph } from '../../kit/glyphs/event-glyph.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { revealOnMount } from '../../kit/mount-refs.ts';
import { Prose } from '../../kit/translation/prose.tsx';
import { CopyMomentButton } from '../copy-moment-button.tsx';
import styles from './events.module.css';

interface EventRowProps {
  readonly event: EventListRow;
  /** True if this is the latest event at or before the playhead. */
  readonly current: boolean;
  readonly open: boolean;
  /** True for the one row that is in the tab order. The arrow keys reach the other rows. */
  readonly isTabStop: boolean;
  onToggle(key: string): void;
}

/**
 * One event in the list. The first click seeks to the event, and a second click shows its cause,
 * protocol rule and source.
 */
export const EventListItem = memo(function EventItem(props: EventRowProps) {
  const { event, current, open, isTabStop, onToggle } = props;
  const tabIndex = isTabStop ? 0 : -1;
  const { player, director } = usePage();
  const { position, glyph, beat, sentence, key } = event;
  const seekOrToggle = (): void => {
    const { timeUs, n } = player.position();
    if (timeUs === position.timeUs && n === position.n) onToggle(key);
    else director.seek(position);
  };
  return (
    <li
      className={styles['item']}
      data-key={key}
      data-now={current || undefined}
      data-future={event.future || undefined}
    >
      <div className={styles['row']}>
        <button
          type="button"
          className={styles['seek']}
          tabIndex={tabIndex}
          aria-current={current ? 'time' : undefined}
          title={`Go to ${formatClockTime(position.timeUs)}`}
          onClick={seekOrToggle}
        >
          <span className={styles['time']}>{formatClockTime(position.timeUs)}</span>
          <EventGlyph name={glyph} beat={beat} />
          <span className={styles['sentence']}>
            <Prose text={sentence} />
          </span>
        </button>
        <button
          type="button"
          className={styles['toggle']}
          tabIndex={tabIndex}
          aria-label={`Why: ${sentence}`}
          title={`Why: ${sentence}`}
          aria-expanded={open}
          aria-controls={open ? `why-${key}` : undefined}
          onClick={() => onToggle(key)}
        />
      </div>
      {open ? <EventDetails event={event} /> : null}
    </li>
  );
});

function EventDetails({ event }: { readonly event: EventListRow }) {
  const { store } = usePage();
  const { key, sentence, why, rule, source, position } = event;
  const copySentence = async (): Promise<void> => {
    const { toast } = store.getState();
    try {
      await navigator.clipboard.writeText(`${formatClockTime(position.timeUs)}  ${sentence}`);
      toast('Event text copied');
    } catch {
      toast('The browser blocked access to the clipboard.', { tone: 'problem' });
    }
  };
  return (
    <div ref={revealOnMount} className={styles['details']} id={`why-${key}`}>
      <dl>
        <dt>Why</dt>
        <dd>{why}</dd>
        <dt>Protocol rule</dt>
        <dd>{rule}</dd>
        <dt>Source</dt>
        <dd>{source}</dd>
      </dl>
      <div className={styles['actions']}>
        <CopyMomentButton at={position}>Copy link to this moment</CopyMomentButton>
        <Button icon={Copy} onClick={() => void copySentence()}>
          Copy text
        </Button>
      </div>
    </div>
  );
}
