import { VOLUME_SIZE_PRESETS } from '../../analysis/history/fleet/fleet-scales.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import {
  DEFAULT_FLEET_VIEW_SETTINGS,
  FLEET_LAYOUT_MODES,
  type FleetViewSettings,
} from '../store/ui-state.ts';

/** How a link wants the fleet to be looked at, and one sentence for each wish that cannot be met. */
export function parseFleetLinkOptions(ui: LinkUiSettings): {
  readonly options: FleetViewSettings;
  readonly adjustments: readonly string[];
} {
  const { fleet, form } = ui;
  const scale = VOLUME_SIZE_PRESETS.find(({ groups }) => groups === fleet)?.groups;
  const validForm = FLEET_LAYOUT_MODES.find((each) => each === form);
  const adjustments = [
    ...(fleet === undefined || scale !== undefined
      ? []
      : ['The link has an unknown fleet size, so the Fleet view shows this run’s volume.']),
    ...(form === undefined || validForm !== undefined
      ? []
      : ['The link has an unknown fleet layout, so the Fleet view shows hexagons.']),
  ];
  const { scale: defaultScale, form: defaultForm } = DEFAULT_FLEET_VIEW_SETTINGS;
  return { options: { scale: scale ?? defaultScale, form: validForm ?? defaultForm }, adjustments };
}
