import { measureEngine } from './engine-runs.ts';

console.log(JSON.stringify(measureEngine(Number(process.argv[2]))));
