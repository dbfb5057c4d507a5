import os
import sys

import pymysql

params = {
    "host": "127.0.0.1",
    "port": int(os.environ["DB_PORT"]),
    "user": "app",
    "database": os.environ["DB_NAME"],
    "autocommit": True,
}


def connect():
    # SAMPLE
    return conn


conn = connect()
print("PyMySQL", pymysql.VERSION_STRING)
for _ in sys.stdin:
    try:
        if not conn.open:
            conn = connect()
        conn.cursor().execute("INSERT INTO orders () VALUES ()")
        print("ok")
    except pymysql.Error as error:
        print("error", repr(error))
