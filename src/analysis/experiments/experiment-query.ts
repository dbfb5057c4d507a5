/**
 * What is asked of the laboratory, in short: `rules?of=4/6,2/3&node=20`. It stands in links, in files and on the command
 * line beside a run. What is left out is as usual.
 */
export interface ExperimentQuery {
  readonly experiment: string;
  readonly settings: ReadonlyMap<string, string>;
}

export function parseExperimentQuery(text: string): ExperimentQuery {
  const [experiment = '', settings = ''] = text.split('?', 2);
  const pairs = settings.split('&').flatMap((pair): [string, string][] => {
    const separator = pair.indexOf('=');
    return separator < 1 ? [] : [[pair.slice(0, separator), pair.slice(separator + 1)]];
  });
  return { experiment, settings: new Map(pairs) };
}

export function formatExperimentQuery({ experiment, settings }: ExperimentQuery): string {
  const pairs = [...settings].map(([name, value]) => `${name}=${value}`);
  return pairs.length === 0 ? experiment : `${experiment}?${pairs.join('&')}`;
}
