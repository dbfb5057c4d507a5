/**
 * A Lab experiment and its settings, written as `rules?of=4/6,2/3&node=20` in links, in scenario
 * files and on the command line. Omitted settings take their default values.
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
