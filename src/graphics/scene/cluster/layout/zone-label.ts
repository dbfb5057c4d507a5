import type { Point } from '../../drawing/display-list.ts';
import { center } from '../../drawing/geometry.ts';
import type { ZonePlace } from './types.ts';

/** A wider label spells out "Availability Zone". */
export const LONG_LABEL_PX = 250;

/** The power icon has a fixed place, so that its button does not move when the zone fails. */
export const zonePowerPoint = ({ label }: ZonePlace): Point => ({
  x: label.x + (label.w >= LONG_LABEL_PX ? 146 : label.w < 56 ? 25 : 48),
  y: center(label).y,
});

/** Returns the center of the last icon in a zone's label. */
export const lastIconX = (place: ZonePlace): number => (place.menu ?? zonePowerPoint(place)).x;
