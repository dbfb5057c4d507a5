/** The picture's controls for steps and protection groups, which load with the details. */
import { tweenScene } from '../../graphics/host/scene-tween.ts';
import { createGroupControls } from './map/group-controls.ts';
import { createTrackControl } from './track/track-control.ts';

export const PICTURE_CONTROLS = { createGroupControls, createTrackControl, tweenScene };
