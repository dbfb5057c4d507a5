import { expectTypeOf, it } from 'vitest';
import { AuroraCommitHistory } from '../../analysis/compare/aurora-commits.ts';
import { MysqlCommitHistory } from '../../analysis/compare/mysql-commits.ts';
import type { AuroraEvent } from '../aurora/aurora-event.ts';
import type { SystemTypes } from '../engine/model.ts';
import type { SimEvent } from '../engine/sim-event.ts';
import type { BaselineEvent } from './baseline-event.ts';

// These are compile-time assertions: `tsc` fails if code that reads one system's events accepts the
// other system's.
it('Aurora events and MySQL events have incompatible types', () => {
  expectTypeOf(new AuroraCommitHistory().read).parameter(0).toEqualTypeOf<AuroraEvent>();
  expectTypeOf(new MysqlCommitHistory().read).parameter(0).toEqualTypeOf<BaselineEvent>();
  expectTypeOf<BaselineEvent>().not.toExtend<AuroraEvent>();
  expectTypeOf<AuroraEvent>().not.toExtend<BaselineEvent>();
  expectTypeOf<BaselineEvent['notes']>().not.toExtend<AuroraEvent['notes']>();
  expectTypeOf<BaselineEvent['envelope']>().not.toExtend<AuroraEvent['envelope']>();
  expectTypeOf<SimEvent<SystemTypes>>().not.toExtend<AuroraEvent>();
});
