/** The picture's controls for steps and protection groups, which load with the details. */
import { tweenScene } from '../../../graphics/host/scene-tween.ts';
import { addTileGrid } from '../../../graphics/host/tile-grid.ts';
import { MapControls } from '../../picture/map-controls.ts';
import { createTrackControl } from './track-control.ts';

export const PICTURE_CONTROLS = { addTileGrid, createTrackControl, MapControls, tweenScene };
