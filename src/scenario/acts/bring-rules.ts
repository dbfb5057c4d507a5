/**
 * Brings the rules that the first picture does without, but that a menu or a preset can call for before
 * `src/scenario/whole.ts` has come.
 */

import { restoreRules } from '../../sim/aurora/backup/object-store-chart.ts';
import * as restore from '../../sim/aurora/backup/object-store-restore.ts';
import { hostPatching } from '../../sim/aurora/control/control.ts';
import { growthRules, reformRules } from '../../sim/aurora/control/control-geometry.ts';
import * as growth from '../../sim/aurora/control/control-growth.ts';
import * as patch from '../../sim/aurora/control/control-patch.ts';
import * as reform from '../../sim/aurora/control/control-reform.ts';
import * as ddl from '../../sim/aurora/replica/replica-ddl.ts';
import { ddlRules } from '../../sim/aurora/replica/replica-tables.ts';
import { checkSums } from '../../sim/aurora/storage/block-check.ts';
import * as crc from '../../sim/aurora/storage/block-crc.ts';
import * as blockRules from '../../sim/aurora/storage/segment-block-repair.ts';
import { blockRepair } from '../../sim/aurora/storage/segment-scrub.ts';
import { writerGrowth } from '../../sim/aurora/writer/writer-geometry.ts';
import * as writerRules from '../../sim/aurora/writer/writer-growth.ts';
import { following } from '../../sim/database/install.ts';
import * as catalogue from '../../sim/database/pages/catalogue-delta.ts';
import { cataloguing } from '../../sim/database/pages/delta.ts';
import { afterRemoval } from '../../sim/database/writes/after-removal.ts';
import { splitting } from '../../sim/database/writes/insert.ts';
import { regained } from '../../sim/database/writes/space.ts';
import { makeRoom } from '../../sim/database/writes/split.ts';

splitting.bring({ makeRoom });
cataloguing.bring(catalogue);
following.bring({ afterRemoval, regained });
hostPatching.bring(patch);
checkSums.bring(crc);
growthRules.bring(growth);
reformRules.bring(reform);
writerGrowth.bring(writerRules);
blockRepair.bring(blockRules);
ddlRules.bring(ddl);
restoreRules.bring(restore);
