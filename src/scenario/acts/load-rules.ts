/**
 * Loads the `Lazy` modules that a menu action or a preset may need before
 * `src/scenario/load-all-modules.ts` has loaded.
 */

import { lazyCommands } from '../../sim/aurora/aurora-acts.ts';
import * as commands from '../../sim/aurora/aurora-commands.ts';
import { lazyRestore } from '../../sim/aurora/backup/object-store-chart.ts';
import * as restore from '../../sim/aurora/backup/object-store-restore.ts';
import * as injectedFaults from '../../sim/aurora/cluster/injected-fault-rules.ts';
import { lazyInjectedFaults } from '../../sim/aurora/cluster/network.ts';
import { lazyHostPatching } from '../../sim/aurora/control/control.ts';
import { lazyControlGrowth, lazyQuorumChange } from '../../sim/aurora/control/control-geometry.ts';
import * as growth from '../../sim/aurora/control/control-growth.ts';
import * as patch from '../../sim/aurora/control/control-patch.ts';
import * as reform from '../../sim/aurora/control/control-quorum-change.ts';
import * as ddl from '../../sim/aurora/replica/replica-ddl.ts';
import { lazyReplicaQueries } from '../../sim/aurora/replica/replica-queries.ts';
import * as replicaSessions from '../../sim/aurora/replica/replica-sessions.ts';
import { lazyReplicaDdl } from '../../sim/aurora/replica/replica-tables.ts';
import { lazyReplicaVariables } from '../../sim/aurora/replica/replica-transactions.ts';
import * as replicaVariables from '../../sim/aurora/replica/replica-variables.ts';
import { lazyChecksums } from '../../sim/aurora/storage/block-checksum.ts';
import * as crc from '../../sim/aurora/storage/block-crc.ts';
import * as blockRules from '../../sim/aurora/storage/segment-block-repair.ts';
import { lazyBlockRepair } from '../../sim/aurora/storage/segment-scrub.ts';
import { lazyWriterGrowth } from '../../sim/aurora/writer/writer-geometry.ts';
import * as writerRules from '../../sim/aurora/writer/writer-growth.ts';
import { lazyCatalogEffects } from '../../sim/database/apply-mtr.ts';
import { lazyReads } from '../../sim/database/lazy-reads.ts';
import { forgetRequest } from '../../sim/database/locking/ledger.ts';
import * as lockInsert from '../../sim/database/locking/lock-insert.ts';
import * as lockScan from '../../sim/database/locking/lock-scan.ts';
import * as planScan from '../../sim/database/locking/plan-scan.ts';
import * as victim from '../../sim/database/locking/victim.ts';
import * as catalog from '../../sim/database/pages/catalog-delta.ts';
import { lazyCatalogDeltas } from '../../sim/database/pages/delta.ts';
import { lazyInnodbLocking } from '../../sim/database/transactions/innodb-locking.ts';
import * as sessionRead from '../../sim/database/transactions/session-read.ts';
import { onDropOrTruncate } from '../../sim/database/writes/after-drop.ts';
import { lazyPageSplit } from '../../sim/database/writes/insert.ts';
import { onPagesFreed } from '../../sim/database/writes/page-allocator.ts';
import { splitForInsert } from '../../sim/database/writes/split.ts';
import * as menuPreconditions from './menu-preconditions.ts';
import { lazyMenuPreconditions } from './preconditions.ts';

lazyPageSplit.load({ splitForInsert });
lazyInnodbLocking.load({ ...lockInsert, ...lockScan, ...planScan, ...victim, forgetRequest });
lazyCatalogDeltas.load(catalog);
lazyCatalogEffects.load({ onDropOrTruncate, onPagesFreed });
lazyHostPatching.load(patch);
lazyChecksums.load(crc);
lazyControlGrowth.load(growth);
lazyQuorumChange.load(reform);
lazyWriterGrowth.load(writerRules);
lazyBlockRepair.load(blockRules);
lazyReplicaDdl.load(ddl);
lazyReplicaQueries.load(replicaSessions);
lazyReads.load(sessionRead);
lazyRestore.load(restore);
lazyCommands.load(commands);
lazyInjectedFaults.load(injectedFaults);
lazyReplicaVariables.load(replicaVariables);
lazyMenuPreconditions.load(menuPreconditions);
