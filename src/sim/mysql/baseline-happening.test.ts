import { expectTypeOf, it } from 'vitest';
import { AuroraCommits } from '../../analysis/history/commits/aurora-commits.ts';
import { MirroredCommits } from '../../analysis/history/commits/mirrored-commits.ts';
import type { AuroraHappening } from '../aurora/aurora-happening.ts';
import type { Happening } from '../engine/happening.ts';
import type { System } from '../engine/model.ts';
import type { BaselineHappening } from './baseline-happening.ts';

// The compiler holds these: `tsc` fails when one system's readers take what happened on the other.
it('what happened on one system is refused by readers of the other', () => {
  expectTypeOf(new AuroraCommits().read).parameter(0).toEqualTypeOf<AuroraHappening>();
  expectTypeOf(new MirroredCommits().read).parameter(0).toEqualTypeOf<BaselineHappening>();
  expectTypeOf<BaselineHappening>().not.toExtend<AuroraHappening>();
  expectTypeOf<AuroraHappening>().not.toExtend<BaselineHappening>();
  expectTypeOf<BaselineHappening['notes']>().not.toExtend<AuroraHappening['notes']>();
  expectTypeOf<BaselineHappening['flight']>().not.toExtend<AuroraHappening['flight']>();
  expectTypeOf<Happening<System>>().not.toExtend<AuroraHappening>();
});
