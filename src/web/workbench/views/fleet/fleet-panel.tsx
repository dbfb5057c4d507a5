import { hasTiles } from '../../../../analysis/cluster-model/tiles/has-tiles.ts';
import { SEGMENTS_PER_HOST } from '../../../../analysis/fleet/extrapolate-fleet.ts';
import { countUsedHosts, type StorageFleet } from '../../../../analysis/fleet/fleet.ts';
import { findVolumeSize, type VolumeSizePreset } from '../../../../analysis/fleet/fleet-scales.ts';
import { databaseSizeOf } from '../../../../app/run/database-size.ts';
import type { RunPlayer } from '../../../../app/run/run-player.ts';
import { diagnosePlayer } from '../../../../app/selectors/diagnosis.ts';
import type { FleetPicture } from '../../../../graphics/scene/fleet/fleet-picture.ts';
import { killOrRestartZoneAction } from '../../../../scenario/acts/power.ts';
import {
  VOLUME_SIZE_LIMITS,
  volumeLimitsText,
} from '../../../../sim/aurora/settings/volume-limits.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { Button } from '../../../kit/button.tsx';
import { usePage } from '../../../kit/hooks/page.ts';
import { findMenuAction } from '../../actions/power-action.ts';
import { useApplyAct, useRunMenuAction } from '../../hooks/use-run-action.ts';
import { useSuggestedAction } from '../../hooks/use-suggested-action.ts';
import type { InspectorFact } from '../../inspector/facts/fact.ts';
import { KeyFigures } from '../../inspector/facts/key-figures.tsx';
import {
  ButtonGroup,
  CollapsibleSection,
  PanelNote,
  PanelTitle,
  ViewPanel,
} from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import { ZoomButtons } from '../frame/zoom-buttons.tsx';
import { type FleetControlProps, FleetSearchBox, VolumeSizeSelect } from './fleet-fields.tsx';
import { LossTargetPicker } from './loss-target-picker.tsx';
import { countGroupsBySegmentsUp } from './loss-targets.ts';
import type { LossSelection } from './use-loss-selection.ts';

interface FleetPanelProps extends FleetControlProps {
  readonly picture: FleetPicture;
  readonly lossSelection: LossSelection;
}

/** Returns nothing if the cluster's own caption already says what is wrong with the drawn volume. */
function captionOf(player: RunPlayer, description: string, scale: VolumeSizePreset | undefined) {
  if (!scale) return diagnosePlayer(player).conditions.length > 0 ? undefined : description;
  // A calculated count must not pass for the run's own.
  const origin = databaseSizeOf(player.run()) === '1 TB' ? 'the 1 TB' : 'this';
  return `${scale.size}, calculated from ${origin} run. ${description}`;
}

/**
 * The side panel of the fleet view. It shows how many protection groups have each number of
 * available segments, a search box, and controls that preview node losses. It also sets
 * the caption.
 */
export function FleetPanel({
  picture: { description, layout },
  lossSelection,
  ...controls
}: FleetPanelProps) {
  const { player, sizes } = usePage();
  const suggestedAction = useSuggestedAction();
  const intervene = useApplyAct();
  const { fleet } = layout;
  const view = player.view();
  const { act, on } = killOrRestartZoneAction(view, 'C');
  const zoneAction = act && {
    label: on ? 'Restart AZ C' : 'Kill AZ C',
    run: () => intervene(act),
  };
  const { config } = player.run().scenario;
  const terabyte = {
    label: 'Open the 1 TB database',
    run: () => {
      controls.onScaleChange('live');
      void sizes.open('1 TB');
    },
  };
  // One group does not show how a volume is spread over the nodes.
  const needsTerabyte = fleet.groupCount === 1;
  const scale = fleet.extrapolated ? findVolumeSize(fleet.groupCount) : undefined;
  const isTerabyte = databaseSizeOf(player.run()) === '1 TB';
  return (
    <>
      <PublishCaption
        text={captionOf(player, description, scale)}
        action={needsTerabyte ? terabyte : (suggestedAction ?? zoneAction)}
      />
      <ViewPanel>
        <PanelTitle
          subtitle={`${formatCount(fleet.groupCount, 'group')} on ${formatCount(countUsedHosts(fleet), 'node')}`}
        >
          <VolumeSizeSelect {...controls} />
        </PanelTitle>
        {scale ? <PanelNote>Extrapolated from this run, not simulated in full.</PanelNote> : null}
        <KeyFigures facts={availabilityFacts(fleet)} />
        <FleetSearchBox {...controls} />
        <ButtonGroup name="Volume">
          {scale ? null : <GrowButton />}
          {needsTerabyte || isTerabyte ? null : (
            <Button onClick={terabyte.run}>{terabyte.label}</Button>
          )}
        </ButtonGroup>
        <CollapsibleSection name="What if">
          <LossTargetPicker
            {...{
              fleet,
              active: lossSelection.active,
              onHover: lossSelection.hover,
              onSelect: lossSelection.toggle,
            }}
            // The tiles already show what each node holds.
            nodesPerZone={hasTiles(config) ? 0 : config.hostsPerZone}
          />
        </CollapsibleSection>
        <CollapsibleSection name="More">
          <ZoomButtons />
          <PanelNote>
            {scale
              ? `${scale.size}: ${scale.source}. Copies are placed as in this run, on ${formatNumber(fleet.hosts.length)} storage nodes with at most ${SEGMENTS_PER_HOST} each (our assumption). Failures and repair progress mirror this run; a real volume this large would take longer to repair.`
              : `This run has written to ${formatCount(view.groups.filter(({ meter }) => meter !== null).length, 'protection group')}.`}{' '}
            A single blocked write holds back the VDL of the whole volume.
          </PanelNote>
          <PanelNote>{`The published size limit is ${VOLUME_SIZE_LIMITS.at(-1)?.size}. ${volumeLimitsText()}`}</PanelNote>
        </CollapsibleSection>
      </ViewPanel>
    </>
  );
}

/**
 * Counts the protection groups by number of available segments, and those without a write quorum.
 */
const availabilityFacts = (fleet: StorageFleet): readonly InspectorFact[] => [
  ...countGroupsBySegmentsUp(fleet)
    .map((groups, segmentsUp) => ({
      groups,
      label: `Groups with ${formatCount(segmentsUp, 'copy', 'copies')} up`,
    }))
    .filter(({ groups }) => groups > 0)
    .map(({ groups, label }) => ({ label, term: 'PG' as const, value: formatNumber(groups) }))
    .reverse(),
  {
    label: 'Groups without write quorum',
    term: 'write quorum',
    value: formatNumber(fleet.writesOk.filter((ok) => ok === 0).length),
  },
];

function GrowButton() {
  const { player } = usePage();
  const perform = useRunMenuAction();
  const grow = findMenuAction(player.view(), 'grow', 'control');
  return grow ? (
    <Button aria-disabled={grow.disabledReason !== undefined} onClick={() => perform(grow)}>
      Grow by 10 GB
    </Button>
  ) : null;
}
