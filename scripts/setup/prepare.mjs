/**
 * npm runs this when it has installed the packages of a checkout, and when somebody installs Redoscope itself from a
 * repository or a folder. Only the latter needs all of it built now. The package has this file, too, as it names it.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const isWindows = process.platform === 'win32';

/** @param {string} path @param {string} folder */
function isInside(path, folder) {
  const relativePath = relative(folder, path);
  // On Windows no relative way leads to another drive.
  return relativePath.split(sep)[0] !== '..' && !isAbsolute(relativePath);
}

/** @param {string} program @param {string[]} args */
function run(program, args) {
  // Wherever Redoscope goes, what builds it belongs here.
  const env = {
    ...process.env,
    npm_config_global: 'false',
    npm_config_location: 'project',
    // npm takes it for a global install alone.
    npm_config_allow_scripts: undefined,
  };
  const { status } = spawnSync(program, args, {
    cwd: root,
    env,
    stdio: 'inherit',
    shell: isWindows,
  });
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * For `--global`, npm before 12 leaves a link to its clone of the repository where the package is to go, unpacks the
 * package through that link, and deletes the clone. This puts back the empty folder that it had made for the package.
 */
function unlinkClone() {
  const { npm_config_cache: cache, npm_config_global_prefix: prefix } = process.env;
  if (!cache || !prefix || !existsSync(cache) || !isInside(root, realpathSync(cache))) return;
  const installPath = join(prefix, isWindows ? '' : 'lib', 'node_modules', 'redoscope');
  if (!existsSync(installPath) || realpathSync(installPath) !== root) return;
  unlinkSync(installPath);
  mkdirSync(installPath);
}

/** Where somebody called npm. */
const invocationDir = process.env['INIT_CWD'] ?? root;

if (!isInside(invocationDir, root) && existsSync(join(root, 'src'))) {
  run('node', ['scripts/setup/install.mjs']);
  run('npm', ['run', 'prepack']);
  unlinkClone();
}
