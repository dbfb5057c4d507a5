import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

export const connection = {
  host: '127.0.0.1',
  port: Number(process.env.DB_PORT),
  user: 'app',
  database: process.env.DB_NAME,
};

/** Handles requests concurrently, so that they fill the pool. */
export function serve(driver, handle) {
  const manifest = readFileSync(`node_modules/${driver.toLowerCase()}/package.json`, 'utf8');
  console.log(driver, JSON.parse(manifest).version);
  createInterface(process.stdin).on('line', async (line) => {
    try {
      await handle(...line.split(' '));
      console.log('ok');
    } catch (error) {
      console.log('error', JSON.stringify(error.message));
    }
  });
}
