import os
import sys

from sqlalchemy import __version__, create_engine, exc, text

url = "mysql+pymysql://app@127.0.0.1:{DB_PORT}/{DB_NAME}".format_map(os.environ)
engine = create_engine(url, pool_pre_ping=True)

# SAMPLE

autocommit = engine.execution_options(isolation_level="AUTOCOMMIT")
print("SQLAlchemy", __version__)
for request in sys.stdin:
    try:
        with (engine if request == "transaction\n" else autocommit).begin() as conn:
            conn.execute(text("INSERT INTO orders () VALUES ()"))
        print("ok")
    except exc.DBAPIError as error:
        print("error", repr(error.orig))
