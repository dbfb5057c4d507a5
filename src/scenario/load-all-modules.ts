/**
 * Loads every lazily loaded (`Lazy`) module. Import this file for its side effect wherever a run
 * can contain more than the built-in workload.
 */

import './acts/load-rules.ts';
import { lazyStatementCost } from '../sim/aurora/access/vcpus.ts';
import * as application from '../sim/aurora/application/application-model.ts';
import { lazyApplication } from '../sim/aurora/aurora.ts';
import { restoredVolumeMachine } from '../sim/aurora/backup/restored-chart.ts';
import { lazyRestoredMachine } from '../sim/aurora/backup/restored-lazy.ts';
import { lazyDeployment } from '../sim/aurora/control/lazy-deployment.ts';
import { deploymentRules } from '../sim/aurora/deployment/deployment-rules.ts';
import * as statementCost from '../sim/aurora/deployment/statement-cost.ts';
import * as replicaRequests from '../sim/aurora/forwarding/replica-requests.ts';
import * as replicaWaits from '../sim/aurora/forwarding/replica-waits.ts';
import * as writerRequests from '../sim/aurora/forwarding/writer-requests.ts';
import * as patch from '../sim/aurora/instance/instance-patch.ts';
import { lazyInstancePatching } from '../sim/aurora/instance/patching.ts';
import { lazySystemStatements } from '../sim/aurora/instance/system-statements.ts';
import { lazyReplicaForwarding } from '../sim/aurora/replica/replica-forwarding.ts';
import * as systemStatements from '../sim/aurora/system/system-statement.ts';
import { lazyApplicationView } from '../sim/aurora/view/cluster-view.ts';
import * as applicationView from '../sim/aurora/view/view-application.ts';
import { lazyWriterForwarding } from '../sim/aurora/writer/writer-forwarding.ts';
import * as volume from '../sim/database/build-volume.ts';
import { lazyPageReclaim } from '../sim/database/purge.ts';
import { spellSortKey, toSortKey } from '../sim/database/reads/collation.ts';
import * as explain from '../sim/database/reads/explain.ts';
import { lazyQueries } from '../sim/database/reads/lazy-queries.ts';
import * as answer from '../sim/database/reads/result-plan.ts';
import * as check from '../sim/database/reads/row-filter.ts';
import { lazyConditions } from '../sim/database/reads/selection.ts';
import * as terms from '../sim/database/reads/set-expression.ts';
import * as show from '../sim/database/reads/show.ts';
import * as constants from '../sim/database/reads/values.ts';
import * as seen from '../sim/database/reads/visible-table.ts';
import * as where from '../sim/database/reads/where.ts';
import { lazyWriteStatements } from '../sim/database/start-statement.ts';
import * as conversion from '../sim/database/statements/coerce.ts';
import { lazyValueConversion } from '../sim/database/statements/column-value.ts';
import * as unconverted from '../sim/database/statements/legacy-type-checks.ts';
import * as definitions from '../sim/database/statements/print-definition.ts';
import * as questions from '../sim/database/statements/print-select.ts';
import { lazyStatementPrinters } from '../sim/database/statements/print-statement.ts';
import * as systemWords from '../sim/database/statements/print-system.ts';
import * as utilities from '../sim/database/statements/print-utility.ts';
import * as values from '../sim/database/statements/typed-value.ts';
import { lazyCollation } from '../sim/database/text-keys.ts';
import * as lockWait from '../sim/database/transactions/lock-wait.ts';
import * as savepoint from '../sim/database/transactions/savepoint.ts';
import { lazyVolumeBuilder } from '../sim/database/volume.ts';
import * as lock from '../sim/database/writes/locking-read.ts';
import * as pick from '../sim/database/writes/pick-rows.ts';
import * as reclaim from '../sim/database/writes/reclaim.ts';
import { startDdl } from '../sim/database/writes/start-ddl.ts';

lazyQueries.load({ ...answer, ...explain, ...seen, ...terms, ...show, ...constants });
lazyValueConversion.load({ ...values, ...conversion, ...unconverted });
lazyConditions.load({ ...where, ...check });
lazyCollation.load({ spellSortKey, toSortKey });
lazyPageReclaim.load(reclaim);
lazyWriteStatements.load({
  startDdl,
  ...pick,
  ...lock,
  ...savepoint,
  ...lockWait,
});
lazyStatementPrinters.load({ ...definitions, ...questions, ...systemWords, ...utilities });
lazyApplication.load(application);
lazyApplicationView.load(applicationView);
lazyInstancePatching.load(patch);
lazySystemStatements.load(systemStatements);
lazyStatementCost.load(statementCost);
lazyVolumeBuilder.load(volume);
lazyReplicaForwarding.load({ ...replicaRequests, ...replicaWaits });
lazyWriterForwarding.load(writerRequests);
lazyRestoredMachine.load(restoredVolumeMachine);
lazyDeployment.load(deploymentRules);
