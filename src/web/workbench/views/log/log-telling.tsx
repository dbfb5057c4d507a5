import { min } from 'd3-array';
import type { LogPicture } from '../../../../graphics/scene/log/log-picture.ts';
import type { LogLayout } from '../../../../graphics/scene/log/plan.ts';
import { runningReplicas } from '../../../../status/components/machines.ts';
import { useHelp } from '../../hooks/use-help.ts';
import { useIntervene } from '../../hooks/use-perform.ts';
import type { Fact } from '../../inspector/facts/fact.ts';
import { newestChange, safeUpTo } from '../../inspector/facts/facts-of-volume.ts';
import { Figures } from '../../inspector/facts/figures.tsx';
import { lsnText } from '../../kit/format.ts';
import { Closer } from '../frame/closer.tsx';
import { GroupChoice } from '../frame/group-choice.tsx';
import { Fold, Title, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/says.ts';

/** Further replicas are among the points that are folded away. */
const MAX_LISTED_REPLICAS = 2;

/** What the log says first, and its points in figures. */
export function LogViewPanel({
  picture: { description, layout },
}: {
  readonly picture: LogPicture;
}) {
  const help = useHelp();
  const intervene = useIntervene();
  const { view } = layout;
  const readers = runningReplicas(view).map(({ id, readPoint }) =>
    point(`${id} read point`, readPoint),
  );
  const range = view.volume.ranges.at(-1);
  const annulled = range
    ? [{ label: 'Truncated LSNs', value: `${range.above + 1}–${range.upTo}` }]
    : [];
  // A gap is what there is to see here, and one lost message makes it.
  const victim = layout.tracks.at(-2)?.segmentOf(layout.groups[0]?.id ?? 0);
  const lose = victim && {
    label: `Drop a message to ${victim.host}`,
    run: () => intervene({ op: 'drop-next', target: victim.id }),
  };
  return (
    <>
      <PublishCaption text={description} action={help ?? lose ?? null} />
      <ViewPanel>
        <Title>Redo log</Title>
        <Figures
          facts={[
            newestChange(view),
            safeUpTo(view),
            ...readers.slice(0, MAX_LISTED_REPLICAS),
            ...annulled,
          ]}
        />
        <GroupChoice />
        <Fold name="More">
          <MorePoints plan={layout} readers={readers.slice(MAX_LISTED_REPLICAS)} />
          <Closer />
        </Fold>
      </ViewPanel>
    </>
  );
}

const point = (label: string, lsn: number): Fact => ({ label, value: lsnText(lsn) });

function MorePoints({
  plan,
  readers,
}: {
  readonly plan: LogLayout;
  readonly readers: readonly Fact[];
}) {
  const { groups, view } = plan;
  const [only] = groups.length === 1 ? groups : [];
  const floor = min(groups, ({ segments }) => min(segments, (segment) => segment.floor));
  const facts = [
    ...readers,
    ...(only
      ? [{ ...point(`PG ${only.id} complete LSN (PGCL)`, only.pgcl), term: 'PGCL' as const }]
      : []),
    { ...point('Volume complete LSN (VCL)', view.volume.vcl), term: 'VCL' as const },
    { ...point('Min read point (PGMRPL)', view.volume.pgmrpl), term: 'PGMRPL' as const },
    point('Garbage-collected up to', floor ?? 0),
  ];
  return <Figures facts={facts} />;
}
