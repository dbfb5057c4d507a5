import { useCallback, useMemo, useState, useSyncExternalStore } from 'react';
import { hasExcerpt } from '../../../../analysis/spacetime/excerpt/scope.ts';
import { commitLatencyBreakdown } from '../../../../analysis/spacetime/messages/followed-write.ts';
import {
  MESSAGE_PATTERNS,
  type MessagePattern,
} from '../../../../analysis/spacetime/messages/message-patterns.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import type { SpacetimeDiagram } from '../../../../graphics/scene/spacetime/diagram.ts';
import {
  spacetimeCaption,
  writeStatusLabel,
} from '../../../../graphics/scene/spacetime/write-text.ts';
import { formatNumber } from '../../../../text/format.ts';
import { Button } from '../../../kit/button.tsx';
import { useAppState, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { useSuggestedAction } from '../../hooks/use-suggested-action.ts';
import { KeyFigures } from '../../inspector/facts/fact-list.tsx';
import { ProtectionGroupSelect } from '../frame/group-select.tsx';
import {
  ButtonGroup,
  CollapsibleSection,
  PanelNote,
  PanelTitle,
  PeriodNote,
  ViewPanel,
} from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import { ZoomButtons } from '../frame/zoom-buttons.tsx';
import { useAccountFeed, useShowEntry } from './use-excerpt.ts';
import type { FindMessagePattern } from './use-find-pattern.ts';

interface SpacetimePanelProps {
  readonly diagram: SpacetimeDiagram;
  readonly findPattern: FindMessagePattern;
}

/** Offers the latest entry's messages, or the way back from them. */
function useEntryAction(isShown: boolean): ViewAction | null {
  const { setViewZoom } = usePage().store.getState();
  const showEntry = useShowEntry();
  const { subscribe, getState } = useAccountFeed().state;
  const entry = useSyncExternalStore(subscribe, () =>
    getState().account?.entries.findLast(hasExcerpt),
  );
  const showAll = (): void => setViewZoom({ entry: undefined, scale: null, x: null });
  if (isShown) return { label: 'Show all messages', run: showAll };
  return entry ? { label: `Show: ${entry.label}`, run: () => void showEntry(entry) } : null;
}

/**
 * The side panel of the space-time view: buttons that jump to message patterns, and the latency
 * breakdown of the displayed write. It also sets the caption.
 */
export function SpacetimePanel({ diagram: { layout }, findPattern }: SpacetimePanelProps) {
  const setViewZoom = useAppState((state) => state.setViewZoom);
  const [pattern, setPattern] = useState<MessagePattern>('Quorum write');
  const suggestedAction = useSuggestedAction();
  const isBlocked = useRunSummary(({ status }) => status.awaited !== null);
  const { messages, isComplete } = layout.history;
  const { write, options } = layout;
  const { collapseIdle, excerpt } = options;
  const entryAction = useEntryAction(excerpt !== undefined);
  const findNext = useCallback(
    (each: MessagePattern): void => {
      setPattern(each);
      findPattern(each, 1);
    },
    [findPattern],
  );
  // The panel renders ten times a second during playback, but its controls rarely change.
  const controls = useMemo(
    () => (
      <>
        <PanelNote>Jump to the next:</PanelNote>
        <ButtonGroup name="Jump to the next">
          {MESSAGE_PATTERNS.map((each) => (
            <Button key={each} onClick={() => findNext(each)}>
              {each}
            </Button>
          ))}
        </ButtonGroup>
        <ProtectionGroupSelect />
        <CollapsibleSection name="More">
          <ButtonGroup name="Time">
            <Button
              data-counts-presses
              onClick={() => findPattern(pattern, -1)}
            >{`Previous: ${pattern}`}</Button>
            <Button
              aria-pressed={collapseIdle}
              onClick={() => setViewZoom({ y: collapseIdle ? 1 : null })}
            >
              Compress idle time
            </Button>
          </ButtonGroup>
          <ZoomButtons />
        </CollapsibleSection>
      </>
    ),
    [pattern, collapseIdle, findNext, findPattern, setViewZoom],
  );
  const parts = write ? commitLatencyBreakdown(write) : [];
  return (
    <>
      <PublishCaption
        text={excerpt?.headline ?? spacetimeCaption(layout)}
        {...(excerpt && {
          lead: { id: 'view.entry', detail: excerpt.detail, isNews: true, actions: [] },
        })}
        action={
          entryAction ??
          (isBlocked
            ? suggestedAction
            : { label: 'Next write', run: () => findNext('Quorum write') })
        }
      />
      <ViewPanel>
        {write ? (
          <PanelTitle subtitle={writeStatusLabel(write)}>{`LSN ${write.commit.lsn}`}</PanelTitle>
        ) : (
          <PanelTitle>Messages</PanelTitle>
        )}
        {controls}
        {excerpt ? <PanelNote>Repeats and unrelated messages are left out.</PanelNote> : null}
        <PeriodNote
          subject="The messages"
          fromUs={isComplete || excerpt ? undefined : messages[0]?.sentUs}
        />
        {/* Placed last because these rows appear and disappear with every write. */}
        <KeyFigures
          facts={parts.map(([label, us]) => ({ label, value: `${formatNumber(us)} µs` }))}
        />
      </ViewPanel>
    </>
  );
}
