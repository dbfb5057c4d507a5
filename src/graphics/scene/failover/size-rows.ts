/** The rows of the chart of log sizes. */
import type { Wordings } from '../../../analysis/cluster/model.ts';
import type { FailoverModel, FailoverResult, SizeTrial } from '../../../analysis/failover/model.ts';
import { formatRedo } from '../../../text/redo-size.ts';

/** The log of a busy server, which would take too long to simulate. */
const CALCULATED_LOG_BYTES = 10e9;

export interface SizeRow {
  readonly names: Wordings;
  /** True for the two servers that the bands show. */
  readonly isShown: boolean;
  /** Null if it has not been tried. */
  readonly outage: {
    readonly waitsUs: number;
    readonly recoveryUs: number;
    readonly replayedBytes: number;
  } | null;
  /** Null without a burst. */
  readonly load: Pick<FailoverResult, 'commits' | 'hasStalled'> | null;
  readonly isCalculated?: true;
}

const outageOf = (
  { crashUs, restartedUs, openUs, replayedRecords }: FailoverResult,
  recordBytes: number,
) => ({
  replayedBytes: replayedRecords * recordBytes,
  waitsUs: restartedUs - crashUs,
  recoveryUs: openUs - restartedUs,
});

const logNames = (bytes: number): Wordings => {
  const size = formatRedo(bytes);
  return [`MySQL, ${size} log`, `MySQL ${size}`, size];
};

export function sizeRows(
  { aurora, mysql }: FailoverModel,
  trials: readonly SizeTrial[],
): readonly SizeRow[] {
  const row = (
    names: Wordings,
    result: FailoverResult | null,
    isShown: boolean,
    isIdle = false,
  ): SizeRow => ({
    names,
    isShown,
    outage: result && outageOf(result, mysql?.recording.recordBytes ?? 0),
    load: isIdle ? null : result,
  });
  const shown = mysql?.recording;
  const rows = [
    row(['Aurora'], aurora?.recording.result ?? null, true),
    ...trials.map(({ logBytes, isIdle, result }) =>
      isIdle
        ? row(['MySQL, idle', 'MySQL idle', 'idle'], result, false, true)
        : row(
            logNames(logBytes),
            result,
            formatRedo(logBytes) === formatRedo(shown?.logBytes ?? 0),
          ),
    ),
  ];
  if (!shown?.result) return rows;
  const recoveryUs = (CALCULATED_LOG_BYTES / shown.replayBytesPerSecond) * 1e6;
  const outage = { ...outageOf(shown.result, 0), recoveryUs, replayedBytes: CALCULATED_LOG_BYTES };
  const names = logNames(CALCULATED_LOG_BYTES);
  return [...rows, { names, isShown: false, outage, load: null, isCalculated: true }];
}
