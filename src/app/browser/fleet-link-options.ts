import { VOLUME_SIZE_PRESETS } from '../../analysis/history/fleet/fleet-scales.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import {
  DEFAULT_FLEET_VIEW_SETTINGS,
  FLEET_LAYOUT_MODES,
  type FleetViewSettings,
} from '../store/ui-state.ts';

/**
 * Parses the Fleet view settings of a link. Each invalid setting falls back to its default and adds
 * a warning to `adjustments`.
 */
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
