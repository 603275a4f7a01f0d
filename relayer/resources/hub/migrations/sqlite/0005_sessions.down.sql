DROP TABLE sessions;
DROP TABLE public_keys;
