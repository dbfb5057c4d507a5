import { DataTypes, Sequelize } from 'sequelize';
import { connection, serve } from './serve.js';

const sequelize = new Sequelize({
  ...connection,
  username: connection.user,
  dialect: 'mysql',
  pool: { max: 4 },
  logging: false,
});

// SAMPLE

const Order = sequelize.define('order', { coupon: DataTypes.INTEGER }, { timestamps: false });
const insert = (transaction) => Order.create({ coupon: null }, { transaction });
serve('Sequelize', (request) =>
  request === 'transaction' ? sequelize.transaction(insert) : insert(),
);
