import os
import sys

import django
from django.conf import settings
from django.db import models


class ReadFromReplica:
    def db_for_read(self, model, **hints):
        return "replica"


writer = {
    "ENGINE": "django.db.backends.mysql",
    "HOST": "127.0.0.1",
    "PORT": os.environ["DB_PORT"],
    "USER": "app",
    "NAME": os.environ["DB_NAME"],
}
replica = {**writer, "NAME": writer["NAME"] + "_replica"}
settings.configure(
    DATABASES={"default": writer, "replica": replica},
    DATABASE_ROUTERS=[ReadFromReplica()],
)
django.setup()


class Order(models.Model):
    class Meta:
        app_label = "shop"
        db_table = "orders"


print("Django", django.__version__)
for pk in map(int, sys.stdin):
    try:
        # SAMPLE
        print("found" if order.pk == pk else "error wrong order")
    except Order.DoesNotExist:
        print("missing")
