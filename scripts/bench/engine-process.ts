import { measureEngine } from './engine-measurements.ts';

console.log(JSON.stringify(measureEngine(Number(process.argv[2]))));
