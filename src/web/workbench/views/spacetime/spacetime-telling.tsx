import { useState } from 'react';
import {
  MESSAGE_PATTERNS,
  type MessagePattern,
} from '../../../../analysis/history/messages/motifs.ts';
import type { SpacetimeDiagram } from '../../../../graphics/scene/spacetime/diagram.ts';
import {
  commitLatencyBreakdown,
  writeStatusLabel,
} from '../../../../graphics/scene/spacetime/write-words.ts';
import { formatNumber } from '../../../../text/format.ts';
import { useSummary } from '../../hooks/page.ts';
import { useHelp } from '../../hooks/use-help.ts';
import { Figures } from '../../inspector/facts/figures.tsx';
import { Button } from '../../kit/button.tsx';
import { Closer } from '../frame/closer.tsx';
import { GroupChoice } from '../frame/group-choice.tsx';
import { Buttons, Fold, Note, Title, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/says.ts';
import type { Find } from './use-find.ts';

interface SpacetimePanelProps {
  readonly diagram: SpacetimeDiagram;
  readonly find: Find;
  onFolds(folds: boolean): void;
}

/** What the diagram says first, the patterns to go to, and where the time of its write went. */
export function SpacetimePanel({
  diagram: { description, layout },
  find,
  onFolds,
}: SpacetimePanelProps) {
  const [motif, setMotif] = useState<MessagePattern>('Quorum write');
  const help = useHelp();
  const isHalted = useSummary(({ status }) => status.awaited !== null);
  const { write, options } = layout;
  const next = (each: MessagePattern): void => {
    setMotif(each);
    find(each, 1);
  };
  const parts = write ? commitLatencyBreakdown(write) : [];
  return (
    <>
      <PublishCaption
        text={description}
        action={isHalted ? help : { label: 'Next write', run: () => next('Quorum write') }}
      />
      <ViewPanel>
        {write ? (
          <Title more={writeStatusLabel(write)}>{`LSN ${write.commit.lsn}`}</Title>
        ) : (
          <Title>Messages</Title>
        )}
        <Note>Jump to the next:</Note>
        <Buttons name="Jump to the next">
          {MESSAGE_PATTERNS.map((each) => (
            <Button key={each} onClick={() => next(each)}>
              {each}
            </Button>
          ))}
        </Buttons>
        <GroupChoice />
        <Fold name="More">
          <Buttons name="Time">
            <Button onClick={() => find(motif, -1)}>{`Previous: ${motif}`}</Button>
            <Button
              aria-pressed={options.collapseIdle}
              onClick={() => onFolds(!options.collapseIdle)}
            >
              Compress idle time
            </Button>
          </Buttons>
          <Closer />
        </Fold>
        {/* Last, since they come and go with every write. */}
        <Figures facts={parts.map(([label, us]) => ({ label, value: `${formatNumber(us)} µs` }))} />
      </ViewPanel>
    </>
  );
}
