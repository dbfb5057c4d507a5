import { buildDemonstration, type Demonstration } from './demonstration.ts';
import { SEGMENT_DEMO_SCRIPTS } from './demonstrations-segments.ts';
import { VOLUME_DEMO_SCRIPTS } from './demonstrations-volume.ts';
import { INSTANCE_DEMO_SCRIPTS } from './demonstrations-writers.ts';
import { WRITE_DEMO_SCRIPTS } from './demonstrations-writes.ts';

/** All demonstrations, in presentation order. */
export const DEMONSTRATIONS: readonly Demonstration[] = [
  ...WRITE_DEMO_SCRIPTS,
  ...INSTANCE_DEMO_SCRIPTS,
  ...SEGMENT_DEMO_SCRIPTS,
  ...VOLUME_DEMO_SCRIPTS,
].map(buildDemonstration);
