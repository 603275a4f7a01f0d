CREATE UNIQUE INDEX log_by_id ON log (id);
